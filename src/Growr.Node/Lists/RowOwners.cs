using Growr.Actors.Common;

namespace Growr.Node.Lists;

/// <summary>Keeps the owners of loans and declined applications. Payments have the owner of their loan.</summary>
public static class RowOwners
{
    public const int UnlinkedMax = 2_000;

    /// <summary>Some of the rows whose owners must be looked up.</summary>
    public static List<LinkedRow> Unlinked(ListSql sql)
    {
        var query = new RowQuery { Limit = UnlinkedMax }.Where("is_linked", "=", false);
        return [.. Tables.Loans.Rows(sql, query), .. Tables.Declined.Rows(sql, query)];
    }

    /// <summary>The rows of a query that belong to some people: a look-up for each person and project.</summary>
    public static List<T> RowsOf<T>(
        this OwnerKey key, ListSql sql, ListTable<T> table, IReadOnlyCollection<ActorId> people, RowQuery? query = null)
        where T : OwnedRow => people.Count == 0 ? [] :
    [
        .. table.Sums.Projects(sql).Select(project => project.Key).Distinct()
            .SelectMany(project => key.SealAll(people.Distinct(), project)).Chunk(UnlinkedMax)
            .SelectMany(some => table.Rows(sql, (query ?? new()).Among("owner", some))),
    ];

    /// <summary>Gives rows, by their IDs, their owners.</summary>
    public static void Link(ListSql sql, IReadOnlyDictionary<string, RowOwner> owners) => Set(
        sql, [.. Tables.Loans.Find(sql, owners.Keys).Values], [.. Tables.Declined.Find(sql, owners.Keys).Values],
        row => owners[row.Id], isLinked: true);

    /// <summary>No row leads to these people any more. Those of a newer credit record are linked again.</summary>
    public static void Forget(this OwnerKey key, ListSql sql, IReadOnlyCollection<ActorId> people) => Set(
        sql, key.RowsOf(sql, Tables.Loans, people), key.RowsOf(sql, Tables.Declined, people),
        _ => RowOwner.Nobody, isLinked: false);

    /// <summary>Has the rows that lead to nobody looked up again.</summary>
    public static void UnlinkOwnerless(ListSql sql)
    {
        foreach (var table in (string[])[Tables.Loans.Name, Tables.Declined.Name])
            sql.Run($"UPDATE {table} SET is_linked = 0 WHERE tenant = @p1 AND owner = '' AND is_linked = 1");
    }

    private static void Set(
        ListSql sql, List<LoanEntry> loans, List<DeclinedEntry> declined, Func<OwnedRow, RowOwner> owner, bool isLinked)
    {
        var moved = loans.Where(loan => loan.Owner != owner(loan)).ToDictionary(loan => loan.Key.Value, owner.Invoke);
        if (moved.Count > 0)
            Tables.Payments.Change(
                sql, Tables.Payments.Rows(sql, new RowQuery().Among("loan", moved.Keys)),
                row => row with { Owner = moved[row.LoanKey.Value] });
        Tables.Loans.Change(sql, loans, row => row with { Owner = owner(row), IsLinked = isLinked });
        Tables.Declined.Change(sql, declined, row => row with { Owner = owner(row), IsLinked = isLinked });
    }
}
