using Akka.Actor;
using Growr.Actors.Feeds;
using Growr.Actors.Investing;
using Growr.Actors.Swarm;
using Growr.Hypercore.Crypto;

namespace Growr.Features.Network.Guests;

/// <summary>Lets single connections read an investors' book, each for as long as its intent is FUNDED.</summary>
internal sealed class BookGrants(GrowrNode node, InvestorsBooks books)
{
    private readonly HashSet<(IPeerLine, BookGrant)> _granted = [];

    /// <exception cref="RefusedError">The book is out of service.</exception>
    public async Task AllowAsync(IPeerLine line, TenantId lender, BookGrant grant)
    {
        var book = await books.OpenAsync(grant.CoreName) ?? throw new RefusedError(PeerCalls.NotNow);
        lock (_granted)
            if (_granted.Add((line, grant)))
                _ = WatchAsync(line, lender, grant, book.Key, line.Allow(book.Core));
    }

    // The intent may live on another member, so it is asked instead of heard.
    private async Task WatchAsync(IPeerLine line, TenantId lender, BookGrant grant, CoreKey book, IDisposable access)
    {
        try
        {
            do
            {
                if (!node.Serves(lender))
                    await node.Feeds.Ask<object>(new FeedCommands.CatchUp(book), GrowrNode.Deadline, line.Closed);
                await Task.Delay(BetweenChecks, line.Closed);
            }
            while (node.Has(lender)
                && await node.Intents.Find(lender, grant.Intent) is { Status: IntentStatus.Funded });
        }
        catch (Exception fault) when (fault is OperationCanceledException or AskTimeoutException)
        {
            // Access ends in doubt, too. The investor's node dials and asks again.
            line.Dispose();
        }
        finally
        {
            lock (_granted) _granted.Remove((line, grant));
            access.Dispose();
        }
    }

    private static readonly TimeSpan BetweenChecks = TimeSpan.FromMilliseconds(500);
}
