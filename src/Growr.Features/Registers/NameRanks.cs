namespace Growr.Features.Registers;

/// <summary>
/// Numbers that sort as names do, so that a table can be in the order of names that it does not contain. Equal names
/// have one rank. A new name gets one between its neighbours; where none is left, those around it move apart.
/// </summary>
internal sealed class NameRanks(ListReader lists, PeopleKeys keys)
{
    private const long Middle = 1L << 61;

    /// <summary>The ranks of folded names, and the people who must get other ranks first.</summary>
    public (Dictionary<string, long> Ranks, Dictionary<string, long> Moved) Plan(IEnumerable<string> names)
    {
        var (ranks, moved) = (new Dictionary<string, long>(), new Dictionary<string, long>());
        Split([.. names.Distinct()], 0, 2 * Middle, (Place.Last, Middle));
        return (ranks, moved);

        bool Split(List<string> some, long low, long high, (string Name, long Rank) pivot)
        {
            ranks[pivot.Name] = pivot.Rank;
            return Fit(some.FindAll(name => string.CompareOrdinal(name, pivot.Name) < 0), low, pivot.Rank)
                && Fit(some.FindAll(name => string.CompareOrdinal(name, pivot.Name) > 0), pivot.Rank, high);
        }

        bool Fit(List<string> some, long low, long high)
        {
            if (some.Count == 0)
                return true;
            if (PivotIn(low, high) is not { } pivot)
                return Spread(some, low, high, stepMin: 1);
            if (Split(some, low, high, pivot))
                return true;
            var there = keys.Open(lists.Rows(PersonRow.Table, Between(low, high))).ToList();
            // The more people move, the more room they must get, so that large moves are rare.
            if (!Spread([.. some.Union(there.Select(one => one.Sought))], low, high, 1_024L * there.Count))
                return false;
            there.ForEach(person => moved[person.Id.Value] = ranks[person.Sought]);
            return true;
        }

        bool Spread(List<string> some, long low, long high, long stepMin)
        {
            var step = (high - low) / (some.Count + 1);
            foreach (var (at, name) in some.Order(StringComparer.Ordinal).Index())
                ranks[name] = low + (at + 1) * step;
            return step >= stepMin;
        }
    }

    /// <summary>Where a cursor stands among the ranks, also if nobody has its name any more.</summary>
    public (object Rank, string Id) Locate(string name, string id)
    {
        var (low, high) = (0L, 2 * Middle);
        for ((string, long)? pivot = (Place.Last, Middle); pivot is var (other, rank); pivot = PivotIn(low, high))
            if (name == other)
                return (rank, id);
            else
                (low, high) = string.CompareOrdinal(name, other) < 0 ? (low, rank) : (rank, high);
        return (low, Place.Last);
    }

    /// <summary>Somebody near the middle between two ranks.</summary>
    private (string Name, long Rank)? PivotIn(long low, long high)
    {
        var middle = low + (high - low) / 2;
        var row = First(Between(middle, high)) ?? First(Between(low, middle + 1) with { IsDown = true });
        return row is null ? null : (keys.Open(row).Single().Sought, row.Rank);

        PersonRow? First(RowQuery query) => lists.Rows(PersonRow.Table, query with { Limit = 1 }).SingleOrDefault();
    }

    private static RowQuery Between(long low, long high) =>
        new RowQuery { Order = "name_rank" }.Where("name_rank", ">", low).Where("name_rank", "<", high);
}
