using System.Collections.Immutable;
using System.Text.Json;

namespace Growr.Node.Lists;

/// <summary>Which rows of a <see cref="ListTable{T}"/> are wanted, and in which order.</summary>
public sealed record RowQuery
{
    /// <summary>Only people have this column: in their rows it would show whose they are.</summary>
    public const string ByName = "name_rank";

    private ImmutableList<(string Column, string Sign, object Value)> Conditions { get; init; } = [];

    /// <summary>The column to sort by, before the ID; null for any order.</summary>
    public string? Order { get; init; }

    public bool IsDown { get; init; }

    /// <summary>Where the page before has ended.</summary>
    public (object Place, string Id)? After { get; init; }

    public int Limit { get; init; } = int.MaxValue;

    /// <summary>How many rows meet the conditions, if that is known.</summary>
    public int? Count { get; init; }

    /// <summary>Adds a condition unless its value is null. Add first the one that leaves the fewest rows.</summary>
    public RowQuery Where(string column, string sign, object? value) => value is null ? this : this with
    {
        Conditions = Conditions.Add((column, sign, value switch
        {
            DateOnly day => Place.Of(day),
            Enum or bool => Convert.ToInt64(value, null),
            _ => value,
        })),
    };

    /// <summary>Looks rows up by some values of a column that has an index.</summary>
    public RowQuery Among(string column, IEnumerable<string> values) =>
        this with { Conditions = Conditions.Insert(0, (column, "IN", values.ToArray())) };

    /// <summary>Looks rows up by the beginning of a column that has an index.</summary>
    public RowQuery Beginning(string column, string prefix) =>
        this with { Conditions = [(column, ">", prefix), (column, "<", prefix + Place.Last), .. Conditions] };

    /// <summary>Only rows whose IDs begin with a prefix.</summary>
    public RowQuery Below(string prefix) => Where("id", ">", prefix).Where("id", "<", prefix + Place.Last);

    /// <summary>The statement from its table on, and its values after the organization.</summary>
    internal (string Text, object[] Values) In(string table, ListIndex[] indexes, bool isFile)
    {
        var (index, values) = (Best(indexes), new List<object>());
        List<string?> all = ["tenant = @p1", index.Condition];
        // SQLite seeks to the first bound that it finds, so the cursor comes before a range of the same column.
        if (After is var (place, id))
            all.Add(Order == "id"
                ? $"id {(IsDown ? '<' : '>')} {Bound(id)}"
                : $"({Order}, id) {(IsDown ? '<' : '>')} ({Bound(place)}, {Bound(id)})");
        foreach (var (column, sign, value) in Conditions)
            all.Add(value is not string[] some ? $"{column} {sign} {Bound(value)}"
                : isFile ? $"{column} IN (SELECT value FROM json_each({Bound(JsonSerializer.Serialize(some))}))"
                : $"{column} = ANY({Bound(some)})");
        var (way, hint) = (IsDown ? " DESC" : "", isFile ? $" INDEXED BY {index.NameIn(table)}" : "");
        var order = Order is null ? "" : Order == "id" ? $"ORDER BY id{way}" : $"ORDER BY {Order}{way}, id{way}";
        var text = $"{table}{hint} WHERE {string.Join(" AND ", all.OfType<string>())} {order} LIMIT {Bound(Limit)}";
        return (text, [.. values]);

        string Bound(object value)
        {
            values.Add(value);
            return $"@p{values.Count + 1}";
        }
    }

    /// <summary>SQLite has no statistics here. Few rows are found and sorted; many are read in their order.</summary>
    private ListIndex Best(ListIndex[] indexes)
    {
        var narrow = Conditions.SelectMany(one =>
            indexes.Where(index => index.Columns[0] == one.Column && index.Without != $"{one.Value}")).ToList();
        if (narrow.Count > 0 && (Order is null || Count <= SortedMax || Conditions[0].Sign == "IN"))
            return narrow[0];
        return narrow.Find(index => index.Columns is [var first, var second, ..] && second == Order
                && index.Columns[^1] == "id" && Conditions.Exists(one => (one.Column, one.Sign) == (first, "=")))
            ?? indexes.First(index => index.Columns[0] == (Order ?? "id"));
    }

    private const int SortedMax = 1_000;
}
