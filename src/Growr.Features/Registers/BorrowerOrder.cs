namespace Growr.Features.Registers;

/// <summary>
/// Lists loans and payments by their borrowers' names. No row has its place in that order, which would show whose it
/// is. So a short list is read whole, and a long one by going through the people until a page is full.
/// </summary>
internal static class BorrowerOrder
{
    /// <summary>Reads a page of a list that has so many rows.</summary>
    /// <exception cref="RefusedError">VALIDATION: not a page of this list.</exception>
    public static Page<T> ByBorrower<T>(this Listed<T> listed, IndexedPeople people, int count) where T : OwnedRow
    {
        var (lists, table, after) = (people.Lists, listed.Table, listed.After());
        var any = listed.Query with { Order = null, Count = count };
        // About so many people have the rows of one page.
        var step = (listed.Size + 1L) * PersonRow.Count(lists, null, null, null) / Math.Max(count, 1);
        if (count <= step)
            return listed.Of(people.WithOwners(lists.Rows(table, any)));

        var found = new List<(T, PersonEntry?)>();
        var from = after is var (name, id) ? people.Ranks.Locate(name, id).Rank : null;
        foreach (var some in InOrder(lists, from, any.IsDown, (int)step + 1))
        {
            found.AddRange(people.WithOwners(people.RowsOf(table, any, some.Select(one => new ActorId(one.Id)))));
            if (listed.Of(found).PageInfo.HasNextPage)
                break;
        }
        return listed.Of(found.Concat(people.WithOwners(lists.Rows(table, any.Where("owner", "=", "") with
        {
            Order = "id",
            After = after?.Place == Place.Last ? after : null,
            Limit = listed.Size + 1,
        }))));
    }

    /// <summary>The people from a rank on, in growing parts. Those with equal names are in the same part.</summary>
    private static IEnumerable<List<PersonRow>> InOrder(ListReader lists, object? from, bool isDown, int size)
    {
        var (all, beyond) = (new RowQuery { Order = RowQuery.ByName, IsDown = isDown }, isDown ? "<" : ">");
        var rest = all.Where(RowQuery.ByName, $"{beyond}=", from);
        while (lists.Rows(PersonRow.Table, rest with { Limit = size }) is [.., var last] some)
        {
            var namesakes = lists.Rows(PersonRow.Table, all.Where(RowQuery.ByName, "=", last.Rank));
            yield return [.. some.UnionBy(namesakes, one => one.Id)];
            (rest, size) = (all.Where(RowQuery.ByName, beyond, last.Rank), Math.Min(2 * size, PartMax));
        }
    }

    private const int PartMax = 2_000;
}
