using Growr.Actors.Common;
using Growr.Node.Custody;
using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Node.Databases;

/// <summary>
/// Finds the organizations whose journal lacks an event before a later one. Their balances would be wrong, so they are
/// not served. The search reads the journal's whole index, and so runs beside the start instead of delaying it.
/// Meanwhile no entity is loaded over a hole, because its replay asks <see cref="IsAccepted"/>.
/// </summary>
internal sealed class JournalHoles(GrowrNode node) : Job<WholeNode>("journal-holes")
{
    /// <summary>How a backup begins this finding. An operator can accept it at a restore.</summary>
    public const string Finding = "Events are missing from a history";

    /// <summary>The findings that were accepted, among the keys.</summary>
    public const string AcceptedName = "accepted-damage.json";

    private readonly Lock _turn = new();
    private readonly Dictionary<string, bool> _isAccepted = [];

    public override bool RunsInDoubt => true;

    public override TimeSpan FindEvery => TimeSpan.FromDays(1);

    protected override TimeSpan EndWithin => TimeSpan.Zero;

    /// <summary>The finding for the entities of one owner, in the words of a backup.</summary>
    public static string SentenceOf(string what, string example, int count) =>
        $"{what}: {example}{(count > 1 ? $", and {count - 1} more." : ".")}";

    /// <summary>Whether the operator has ever accepted a hole in an organization's journal.</summary>
    public static bool HasAccepted(ICustody custody, TenantId tenant) => AcceptedIn(custody)
        .Any(sentence => sentence.StartsWith($"{Finding}: {tenant}/", StringComparison.Ordinal));

    public override Task<Next> RunAsync(WholeNode key, CancellationToken stop)
    {
        var incomplete = Journal.Incomplete();
        if (incomplete is [] || stop.IsCancellationRequested) return Task.FromResult(Next.Done);
        lock (_turn) Judge(incomplete);
        return Task.FromResult(Next.Done);
    }

    /// <summary>A replay has met a hole. Unless the operator has accepted it, the organization stops.</summary>
    public bool IsAccepted(EntityId entity)
    {
        lock (_turn)
        {
            // What was accepted is one sentence about all the holes of an organization.
            if (!_isAccepted.ContainsKey($"{entity}")) Judge(Journal.IncompleteOf(entity.Tenant));
            return _isAccepted.GetValueOrDefault($"{entity}");
        }
    }

    /// <summary>Events were replaced, so each hole is judged again.</summary>
    public void Forget()
    {
        lock (_turn) _isAccepted.Clear();
    }

    private Database Journal =>
        node.Folder.Journal.IsFile ? node.Folder.Journal : node.Folder.Journal.With(PostgresDatabase.Unlimited);

    private void Judge(List<string> incomplete)
    {
        var accepted = AcceptedIn(node.PersonKeys.Custody);
        foreach (var entities in incomplete.GroupBy(entity => new TenantId(entity.Split('/')[0])))
        {
            var sentence = SentenceOf(Finding, entities.Min(StringComparer.Ordinal)!, entities.Count());
            var isAccepted = accepted.Contains(sentence);
            if (!isAccepted) node.Guard.Stop(entities.Key, $"{sentence} {Advice}");
            foreach (var entity in entities) _isAccepted[entity] = isAccepted;
        }
    }

    private static string[] AcceptedIn(ICustody custody) => custody.Read<string[]>(AcceptedName)?.Content ?? [];

    private const string Advice =
        "Restore the newest good backup. If that loses more, make a backup now, and restore it with --accept-damage.";
}
