using Growr.Actors.Common;
using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Node.Databases;

/// <summary>
/// Finds the organizations whose journal lacks an event before a later one. Their balances would be wrong, so they are
/// not served. The search reads the journal's whole index, and so runs beside the start instead of delaying it.
/// </summary>
internal sealed class JournalHoles(GrowrNode node) : Job<WholeNode>("journal-holes")
{
    /// <summary>How a backup begins this finding. An operator can accept it at a restore.</summary>
    public const string Finding = "Events are missing from a history";

    /// <summary>The findings that were accepted, among the keys.</summary>
    public const string AcceptedName = "accepted-damage.json";

    public override bool RunsInDoubt => true;

    public override TimeSpan FindEvery => TimeSpan.FromDays(1);

    protected override TimeSpan EndWithin => TimeSpan.Zero;

    /// <summary>The finding for the entities of one owner, in the words of a backup.</summary>
    public static string SentenceOf(string what, string example, int count) =>
        $"{what}: {example}{(count > 1 ? $", and {count - 1} more." : ".")}";

    public override Task<Next> RunAsync(WholeNode key, CancellationToken stop)
    {
        var journal = node.Folder.Journal;
        var incomplete = (journal.IsFile ? journal : journal.With(PostgresDatabase.Unlimited)).Incomplete();
        if (incomplete is [] || stop.IsCancellationRequested) return Task.FromResult(Next.Done);
        var accepted = node.PersonKeys.Custody.Read<string[]>(AcceptedName)?.Content ?? [];
        foreach (var entities in incomplete.GroupBy(entity => new TenantId(entity.Split('/')[0])))
        {
            var sentence = SentenceOf(Finding, entities.Min(StringComparer.Ordinal)!, entities.Count());
            if (!accepted.Contains(sentence)) node.Guard.Stop(entities.Key, $"{sentence} {Advice}");
        }
        return Task.FromResult(Next.Done);
    }

    private const string Advice =
        "Restore the newest good backup. If that loses more, make a backup now, and restore it with --accept-damage.";
}
