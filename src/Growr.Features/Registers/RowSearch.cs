namespace Growr.Features.Registers;

/// <summary>Searches loans, payments and applications. The work grows with what the rarest word fits.</summary>
internal static class RowSearch
{
    /// <summary>Finds the rows of a query that fit all clues, among some that do not.</summary>
    /// <returns>Reads them. Given the query with an order and a limit, it may leave out those beyond it.</returns>
    public static Func<RowQuery, List<T>> Candidates<T>(
        this IndexedPeople people, ListTable<T> table, RowQuery query, IReadOnlyList<Clue> clues) where T : OwnedRow
    {
        if (clues.Count == 0)
            return part => people.Lists.Rows(table, part);
        var currencies = people.Lists.Read(table.Sums.Projects).Select(one => one.Currency).Distinct().ToList();
        var (owners, rows) = people.Candidates(clues, Direct);
        var ids = owners.ConvertAll(one => new ActorId(one.Id));
        return part => [.. rows.UnionBy(people.RowsOf(table, part, ids), row => row.Id)];

        List<T> Direct(Clue clue, int limit)
        {
            string[] amounts = [.. currencies.Select(clue.AmountIn).OfType<Money>().Select(Place.Of)];
            return
            [
                .. Among("sought_key", clue.Keys, limit), .. clue.ShortKey is { } start && table.Has("sought_key")
                    ? people.Lists.Rows(table, query.Beginning("sought_key", start) with { Limit = limit })
                    : [],
                .. Among("sought_proof", [clue.Proof], limit),
                .. Among("amount", amounts, limit), .. Among("outstanding", amounts, limit),
            ];
        }

        List<T> Among(string column, string[] values, int limit) => values.Length > 0 && table.Has(column)
            ? people.Lists.Rows(table, query.Among(column, values) with { Limit = limit })
            : [];
    }

    /// <summary>Each row with its borrower, or null for none.</summary>
    public static IEnumerable<(T Row, PersonEntry? Borrower)> WithOwners<T>(
        this IndexedPeople people, IReadOnlyCollection<T> rows) where T : OwnedRow
    {
        var ids = rows.Select(people.Owners.Open).ToList();
        var owners = people.Find(ids);
        return rows.Zip(ids, (row, owner) => (row, owner is { } id ? owners.GetValueOrDefault(id) : null));
    }
}
