using Growr.Actors.Swarm;
using Growr.Host.Cli;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;

namespace Growr.Host.Run;

/// <summary>Tells what becomes of a node's announcements: a line each, and how to find the books once all are known.</summary>
internal static class AnnouncementReport
{
    /// <summary>Tells until stopped, or until the node must end; at once over for a node that announces nothing.</summary>
    public static async Task TellAsync(GrowrNode node, Output print, CancellationToken stop) =>
        await await Task.WhenAny(TellAllAsync(node, print, stop), node.DatabaseLost, node.MembershipEnded);

    private static async Task TellAllAsync(GrowrNode node, Output print, CancellationToken stop)
    {
        if (node.Discovery is null) return;
        var books = (
            from organization in node.Organizations
            where node.Has(organization.Id)
            from handle in node.BooksOf(organization.Id).Handles
            where handle.IsShared
            select (handle.Key, handle.Kind.Name, handle.Kind.IsPublic, Organization: organization.Name)).ToDictionary(book => book.Key);
        var bootstrap = string.Join(" ", node.Settings.Discovery!.Bootstrap.Select(address => $"--bootstrap {address}"));
        var announced = new HashSet<CoreKey>();
        try
        {
            await foreach (var news in node.Announcements.ReadAllAsync(stop))
                switch (news)
                {
                    case SwarmEvents.Announced { CoreKey: var key } when books.TryGetValue(key, out var book) && announced.Add(key):
                        if (print.IsJson) print.Json(new { announced = new { organization = book.Organization, name = book.Name, key = key.ToId(), keyHex = key.ToHex() } });
                        print.Progress($"Announced in the DHT: {book.Name}{(book.IsPublic ? "" : ", full,")} of {Printable.Text(book.Organization)}.");
                        if (announced.Count != books.Count) break;
                        print.Say("Anybody can now find the public books by their keys, without knowing this node:");
                        print.Say($"  growr book follow {books.Values.FirstOrDefault(one => one is { Name: "loans", IsPublic: true }, book).Key} {bootstrap}");
                        break;
                    case SwarmEvents.DiscoveryReady { Nodes: 0 }:
                        Warn("No node of the DHT has answered yet, so nobody can find the books by their keys. Tried "
                            + $"{bootstrap}.");
                        break;
                    case SwarmEvents.DiscoveryFailed failed:
                        Warn($"The DHT cannot be reached at the moment: {failed.Message}");
                        break;
                    case SwarmReplies.AnnounceRefused refused: Warn($"Book {refused.CoreKey} is not announced: {refused.Message}"); break;
                }
        }
        catch (OperationCanceledException)
        {
            // Stopped by the person who started it.
        }

        void Warn(string line)
        {
            if (print.IsJson) print.Json(new { warning = line });
            print.Warn(line);
        }
    }
}
