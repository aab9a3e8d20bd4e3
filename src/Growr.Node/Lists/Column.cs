using Growr.Actors.Common;

namespace Growr.Node.Lists;

/// <summary>A column of a <see cref="ListTable{T}"/>, and what a row stores in it.</summary>
public sealed class Column<T>
{
    public Column(string name, Func<T, string?> text) => (Name, Of) = (name, row => text(row) ?? "");

    public Column(string name, Func<T, long> number) => (Name, Type, Of) = (name, "BIGINT", row => number(row));

    public Column(string name, Func<T, byte[]> bytes) => (Name, Type, Of) = (name, "BYTEA", bytes);

    public Column(string name, Func<T, bool> flag) : this(name, row => flag(row) ? 1L : 0L) { }

    public Column(string name, Func<T, DateOnly?> day) : this(name, row => Place.Of(day(row))) { }

    public Column(string name, Func<T, Money> amount) : this(name, row => Place.Of(amount(row))) { }

    public string Name { get; }

    /// <summary>Null for a text, whose type depends on the database.</summary>
    internal string? Type { get; }

    internal Func<T, object> Of { get; }
}

/// <summary>An index of a <see cref="ListTable{T}"/>.</summary>
/// <param name="Columns">After the organization. One that ends with "id" serves an order.</param>
public sealed record ListIndex(params string[] Columns)
{
    /// <summary>A value of the first column that most rows have, in SQL. These rows are left out.</summary>
    public string? Without { get; init; }

    internal string? Condition => Without is null ? null : $"{Columns[0]} <> {Without}";

    internal string NameIn(string table) => $"{table}_by_{string.Join('_', Columns)}";
}
