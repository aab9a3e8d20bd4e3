using System.Collections.Concurrent;
using Akka.Actor;
using Growr.Actors.Books;
using Growr.Actors.Feeds;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace.Gossip;
using Growr.Actors.Swarm;
using Growr.Actors.Tenancy;
using Growr.Features.Network.Witnessing;
using Growr.Node.Clustering;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Network.Recovery;

/// <summary>
/// Ends the pause of the public books when all witnesses have answered, or the hour is over. After a restore, at least
/// one must have answered. If one holds more, the pause stays. Each member of a cluster asks for itself, and after a
/// cold start the first to finish ends the wait for all.
/// </summary>
internal sealed class RestoreCheck(
    GrowrNode node, OwnNetwork network, Visits visits, Heads heads, ILogger<RestoreCheck> log)
    : NetworkJob<string>(node, network, "restore-check")
{
    private readonly ConcurrentDictionary<string, bool> _answered = [];
    private long _beganAt = node.Settings.Clock.GetTimestamp();
    private volatile string? _loss;
    private long _toldAt;

    public override bool RunsInDoubt => true;

    public override Task<IEnumerable<string>> FindAsync() => Found(Node.IsPaused ? Network.Settings.Witnesses : []);

    public override async Task<Next> RunAsync(string witness, CancellationToken stop)
    {
        if (!Node.IsPaused) return Next.Done;
        if (Node.Homes is not null && Node.IsRestored) SharedPause.Renew(new PostgresDatabase(Node.Settings.Database!));
        // Readers are turned away while the date is in doubt, so the wait for them begins afterwards.
        if (Clock.IsInDoubt)
        {
            _beganAt = Clock.GetTimestamp();
            return NextRound;
        }
        if (_loss is null && !_answered.ContainsKey(witness) && await TryAskAsync(witness, stop))
            _answered[witness] = true;
        var (waited, hour) = (Clock.GetElapsedTime(_beganAt), Node.Settings.PauseAfterRestore);
        var isLate = waited >= hour;
        var isOver = Node.Homes is not null && Node.Folder.IsStartPause && SharedStart.IsOver(Node.Folder.Journal);
        lock (_answered)
        {
            var isAnswered = Network.Settings.Witnesses.All(_answered.ContainsKey) || (isLate && !_answered.IsEmpty);
            if (_loss is { } loss) Remind(loss);
            else if (Node.IsRestored ? isAnswered && HaveReadersCome : isAnswered || isLate || isOver)
                Node.Folder.EndPause();
            else if (!isAnswered && isLate) Remind(Silence);
        }
        // A witness that starts at the same time as we do must not cost a whole round.
        return isLate ? NextRound
            : Next.After(new[] { waited + RetryMin, hour - waited, Network.Settings.VisitEvery }.Min());
    }

    // A reader can hold more than the witnesses, and would take our next row for a second history. Within its longest
    // pause it comes, sees the shorter book, and shows its own.
    private bool HaveReadersCome =>
        Clock.GetElapsedTime(_beganAt) >= (VisitPlan.PauseRoundsMax + 1) * Network.Settings.VisitEvery;

    private async Task<bool> TryAskAsync(string witness, CancellationToken stop)
    {
        var organizations = Node.Organizations.Where(one => !one.IsSandbox && Node.Has(one.Id)).ToList();
        try
        {
            foreach (var one in organizations.Where(lender => !Node.Guard.HasStopped(lender.Id)))
                await CompleteAsync(one.Id, stop);
            await visits.RunAsync(witness, visit => CompareAsync(visit, organizations), stop);
            return true;
        }
        // It is asked again in the next round, and the log says so when the hour is over.
        catch (Exception fault) when (fault is PeerLostException or RefusedError or AskTimeoutException)
        {
            return false;
        }
    }

    // Books that are still being written again from the events would seem shorter than they are.
    private Task CompleteAsync(TenantId tenant, CancellationToken stop) =>
        (Node.BooksOf(tenant) is { IsWritten: true } books ? books.WholeAsync() : Node.CatchUpBooksAsync(tenant))
        .WaitAsync(stop);

    private async Task CompareAsync(NodeVisit visit, List<Organization> organizations)
    {
        var told = await heads.AskAsync(visit, organizations.SelectMany(lender =>
            Node.Guard.Read<string>(lender.Id, () => [Node.Identities.KeyOf(lender.Id).Did()])));
        var claimed = told.Values.SelectMany(lengths => lengths).ToLookup(book => book.Key, book => book.Value);
        foreach (var organization in organizations)
        {
            var books = Node.BooksOf(organization.Id);
            // On an ordinary start, one damaged book must not stop all others.
            var isLost = Node.IsRestored && books.OutOfService.Any(book => claimed.Contains(book.Key));
            foreach (var book in books.Handles)
                isLost |= await HoldsMoreAsync(visit, organization.Id, book, claimed[book.Key].FirstOrDefault());
            if (!isLost) continue;
            _loss = $"A witness holds entries of {organization.Label} that this node lacks, so the public books go "
                + "on waiting. Restore a newer backup, or stop the node and run: growr book recover --peer "
                + $"{visit.Node.Manifest.Peers.Select(peer => peer.Tcp).FirstOrDefault() ?? "HOST:PORT"} "
                + $"--data {Node.Settings.DataFolder}";
            _toldAt = 0;
        }
    }

    // A length is only the witness's word, and full books have none in heads. So our own signature decides.
    private async Task<bool> HoldsMoreAsync(NodeVisit visit, TenantId tenant, BookHandle book, ulong claimedBlocks)
    {
        try
        {
            using var held = await visit.Line.OpenAsync(book.Key, visit.Stop);
            if ((held?.Core.Head.LengthBlocks ?? 0) < claimedBlocks)
                throw new PeerLostException("The witness does not show what it claims to hold.");
            if (held?.Core.Head is not { } head) return false;
            // A stopped organization's books may never be complete, so only those that seem short are waited for.
            var isStopped = Node.Guard.HasStopped(tenant);
            if (isStopped && CoreStandstill.IsPast(book.Core, head)) return false;
            // Another member may have written the book since this one has read it.
            if (isStopped || Node.Homes is not null) await CompleteAsync(tenant, visit.Stop);
            if (CoreStandstill.IsPast(book.Core, head)) return false;
            // This outlasts the process, and raises the alarm. The office needs the full books meanwhile.
            if (book.Kind.IsPublic)
                Node.Feeds.Tell(new FeedCommands.HeadSeen(book.Key, head), ActorRefs.NoSender);
            return true;
        }
        catch (BookConflictException) { return true; }
    }

    private void Remind(string message)
    {
        if (_toldAt != 0 && Clock.GetElapsedTime(_toldAt) < TimeSpan.FromHours(1)) return;
        _toldAt = Clock.GetTimestamp();
        log.LogError("{Message}", message);
    }

    private static readonly TimeSpan RetryMin = TimeSpan.FromSeconds(1);

    private const string Silence = "No witness has answered since the restore, so the public books go on waiting. "
        + "If the witnesses are gone for good, start the node without --witness.";
}
