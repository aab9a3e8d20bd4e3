using Growr.Actors.Common;

namespace Growr.Node.Lists;

/// <summary>Keeps the owners of loans and declined applications. Payments have the owner of their loan.</summary>
public static class RowOwners
{
    public const int UnlinkedMax = 2_000;

    /// <summary>Some of the DIDs whose owners must be looked up, by the IDs of their rows.</summary>
    public static Dictionary<string, string> Unlinked(ListSql sql)
    {
        var query = new RowQuery { Limit = UnlinkedMax }.Where("is_linked", "=", false);
        return Tables.Loans.Rows(sql, query).Concat<LinkedRow>(Tables.Declined.Rows(sql, query))
            .ToDictionary(row => row.Id, row => row.UserDid);
    }

    /// <summary>Gives rows, by their IDs, their owners.</summary>
    public static void Link(ListSql sql, IReadOnlyDictionary<string, RowOwner> owners)
    {
        var loans = Tables.Loans.Find(sql, owners.Keys).Values;
        var moved = loans.Where(loan => loan.Owner != owners[loan.Id])
            .ToDictionary(loan => loan.Key.Value, loan => owners[loan.Id]);
        Tables.Payments.Change(
            sql, Tables.Payments.Rows(sql, new RowQuery().Among("loan", moved.Keys)),
            row => row with { Owner = moved[row.LoanKey.Value] });
        Tables.Loans.Change(sql, loans, row => row with { Owner = owners[row.Id], IsLinked = true });
        Tables.Declined.Change(
            sql, Tables.Declined.Find(sql, owners.Keys).Values,
            row => row with { Owner = owners[row.Id], IsLinked = true });
    }

    /// <summary>From now on no row leads to this person.</summary>
    public static void Forget(ListSql sql, ActorId person)
    {
        var query = new RowQuery().Where("owner", "=", person.Value);
        Link(sql, Tables.Loans.Rows(sql, query).Concat<LinkedRow>(Tables.Declined.Rows(sql, query))
            .ToDictionary(row => row.Id, _ => RowOwner.Nobody));
    }

    /// <summary>These people have changed, so the owners of their rows are looked up again.</summary>
    public static void Unlink(ListSql sql, IEnumerable<ActorId> people)
    {
        var query = new RowQuery().Among("owner", people.Select(id => id.Value));
        Tables.Loans.Change(sql, Tables.Loans.Rows(sql, query), row => row with { IsLinked = false });
        Tables.Declined.Change(sql, Tables.Declined.Rows(sql, query), row => row with { IsLinked = false });
    }
}
