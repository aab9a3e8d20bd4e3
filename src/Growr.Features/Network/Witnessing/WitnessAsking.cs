using System.Collections.Concurrent;
using Growr.Features.Network.Gossip;

namespace Growr.Features.Network.Witnessing;

/// <summary>
/// Asks the witnesses of watched lenders, and the mirrors that we trust, once a day for what they have signed. While
/// one call covers all watched organizations, trusted mirrors are asked every 12 rounds. A change of host makes
/// them due.
/// </summary>
internal sealed class WitnessAsking(
    GrowrNode node, OwnNetwork network, KnownNodes nodes, Visits visits,
    KnownOrganizations organizations, Heads heads, HostChanges hosts, Conflicts conflicts)
    : VisitingJob(node, network, nodes, "witness-questions")
{
    private readonly ConcurrentDictionary<Question, Asked> _asked = [];
    private readonly ConcurrentDictionary<string, DateTimeOffset> _uncheckedSince = [];
    private volatile ILookup<string, Question>? _due;

    protected override async Task<IEnumerable<string>> DueAsync()
    {
        var mirrors = (await Nodes.TrustedAsync()).Where(one => one.Manifest.Mirror).Select(one => one.Did).ToList();
        var watched = (await organizations.AllAsync()).FindAll(one => !one.IsInConflict);
        var all = watched.SelectMany(
            one => mirrors.Union(one.Node.Manifest.Witnesses).Except([Network.Did, one.Node.Did, .. one.Hosts.Former]),
            (one, witness) => new Question(witness, one.Did, one.Node.Did, mirrors.Contains(witness))).ToList();
        await CheckHostsAsync(watched, all);
        foreach (var ended in _asked.Keys.Except(all)) _asked.TryRemove(ended, out _);
        var due = _due = all.Where(IsDue).ToLookup(question => question.Witness);
        return due.Select(of => of.Key);

        bool IsDue(Question question) => !_asked.TryGetValue(question, out var last)
            || (Node.Now - last.At).Duration() >= TimeSpan.FromDays(1)
            || (question.IsTrusted && watched.Count <= GetHeads.CountMax
                && Clock.GetElapsedTime(last.Since) >= PauseRoundsMax * Round);
    }

    protected override Task WorkAsync(string did, CancellationToken stop) => visits.RunAsync(did, async visit =>
    {
        foreach (var questions in _due![did].Chunk(GetHeads.CountMax))
        {
            var now = Node.Now;
            var months = (await heads.ReadAsync(visit, questions.Select(one => one.Organization), hasHistory: false))
                .ToDictionary(told => told.Organization, told => told.Month);
            // The history grows only when the witness has signed in another month.
            var grown = questions.Where(one => MonthOf(one) != _asked.GetValueOrDefault(one).Month);
            await heads.ReadAsync(visit, grown.Select(one => one.Organization), hasHistory: true);
            foreach (var one in questions) _asked[one] = new(now, Clock.GetTimestamp(), MonthOf(one));

            int MonthOf(Question question) => months.GetValueOrDefault(question.Organization);
        }
        if (!_uncheckedSince.IsEmpty) PlanSoon();
    }, stop);

    /// <summary>Ends the wait of lenders about which all trusted mirrors have answered, or had their time.</summary>
    private async Task CheckHostsAsync(List<KnownOrganization> watched, List<Question> all)
    {
        var waiting = watched.Where(one => one.Hosts.IsUnchecked).Select(one => one.Did).ToHashSet();
        foreach (var ended in _uncheckedSince.Keys.Except(waiting)) _uncheckedSince.TryRemove(ended, out _);
        var open = all.Where(one => one.IsTrusted && !_asked.ContainsKey(one)).Select(one => one.Organization)
            .ToHashSet();
        await hosts.ReviewAsync(
            waiting.Where(did => Node.Now - _uncheckedSince.GetOrAdd(did, Node.Now) >= WaitMax || !open.Contains(did)),
            hasAsked: true);
        await conflicts.ReviewAsync();
    }

    private static readonly TimeSpan WaitMax = TimeSpan.FromHours(1);

    private readonly record struct Question(string Witness, string Organization, string Host, bool IsTrusted);

    private readonly record struct Asked(DateTimeOffset At, long Since, int Month);
}
