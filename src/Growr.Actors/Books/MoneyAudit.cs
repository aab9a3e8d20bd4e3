using System.Data.Common;
using System.Runtime.Serialization;
using System.Text.Json;
using Growr.Actors.Common;

namespace Growr.Actors.Books;

/// <summary>
/// Runs <see cref="MoneyComparison"/> for every loan of an organization. It reads the journal, because the funding book
/// has no rows about single loans. It keeps two offsets for each payment, and the events of one loan at a time.
/// </summary>
public sealed class MoneyAudit
{
    /// <summary>Further differences and open steps are only counted.</summary>
    public const int ListedMax = 100;

    private const int EventsPerRead = 1_000;

    private readonly List<MoneyDifference> _differences = [];
    private readonly List<OpenMoneyStep> _open = [];

    /// <summary>How many were compared, with applications.</summary>
    public int Loans { get; private set; }

    public IReadOnlyList<MoneyDifference> Differences => _differences;
    public int DifferencesTotal { get; private set; }
    public IReadOnlyList<OpenMoneyStep> Open => _open;
    public int OpenTotal { get; private set; }

    /// <param name="journal">Other members may write to it meanwhile; what they add is left out.</param>
    /// <param name="types">Those of the node.</param>
    /// <param name="tenant">The organization.</param>
    /// <param name="progress">Gets the number of loans compared so far, and may throw to stop.</param>
    /// <exception cref="DbException">The database cannot be read.</exception>
    /// <exception cref="SerializationException">An event cannot be read.</exception>
    public static MoneyAudit Run(Database journal, WireTypes types, TenantId tenant, Action<int>? progress = null)
    {
        var (audit, upTo) = (new MoneyAudit(), journal.NewestOffset());
        if (upTo == 0) return audit;
        using var connection = journal.Open();
        foreach (var ((project, loan), offsets) in OffsetsByLoan())
        {
            var marked = journal.IsFile
                ? Read("ordering IN (SELECT value FROM json_each(@p1))", JsonSerializer.Serialize(offsets))
                : Read("ordering = ANY(@p1)", offsets.ToArray());
            var isFunding = marked.ToLookup(one => one.Entity.Kind == EntityKinds.Funding);
            var whole = JournalReader.ReadFrom(connection, types, isFunding[false].Select(one => one.Entity), upTo);
            audit.Add(new(project, loan, [.. whole.Concat(isFunding[true]).OrderBy(one => one.Offset)]));
            progress?.Invoke(audit.Loans);
        }
        return audit;

        Dictionary<(ProjectKey, LoanKey), List<long>> OffsetsByLoan()
        {
            var found = new Dictionary<(ProjectKey, LoanKey), List<long>>();
            for (var page = Page(after: 0); page is [.., var last]; page = Page(last.Offset))
            {
                foreach (var stored in page)
                    if (MoneyComparison.LoanOf(stored.Event) is { } loan && !found.TryAdd(loan, [stored.Offset]))
                        found[loan].Add(stored.Offset);
                progress?.Invoke(0);
            }
            return found;
        }

        List<StoredEvent> Page(long after) => Read(
            $"{journal.OwnerOf()} = @p1 AND ordering > @p2 AND ordering <= @p3 AND ({Is(EntityKinds.Funding)} "
            + $"OR sequence_number = 1 AND ({Is(EntityKinds.Loans)} OR {Is(EntityKinds.Payments)})) "
            + $"ORDER BY ordering LIMIT {EventsPerRead}",
            tenant.Value, after, upTo);

        List<StoredEvent> Read(string where, params ReadOnlySpan<object> values) =>
            JournalReader.ReadWhere(connection, types, where, values);

        static string Is(string kind) => $"persistence_id LIKE '%/{kind}/%'";
    }

    private void Add(MoneyComparison loan)
    {
        Loans++;
        DifferencesTotal += loan.Differences.Count;
        OpenTotal += loan.Open.Count;
        _differences.AddRange(loan.Differences.Take(ListedMax - _differences.Count));
        _open.AddRange(loan.Open.Take(ListedMax - _open.Count));
    }
}
