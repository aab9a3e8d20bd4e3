using System.Collections.Immutable;

namespace Growr.Features.Exports;

/// <summary>
/// A table for a spreadsheet. Values are texts, amounts, rates, days, local times, whole numbers, or null.
/// </summary>
/// <param name="Name">Of the sheet.</param>
/// <param name="Head">Names of the columns.</param>
/// <param name="Rows">Made while they are written.</param>
internal sealed record ExportTable(
    string Name, ImmutableArray<string> Head, IAsyncEnumerable<IReadOnlyList<object?>> Rows)
{
    public ExportTable(string name, ImmutableArray<string> head, IEnumerable<IReadOnlyList<object?>> rows)
        : this(name, head, rows.ToAsyncEnumerable()) { }

    /// <summary>Begins the file's name, and the sheet's.</summary>
    public const string SandboxMark = "TEST";

    /// <summary>The same without the columns that have some headings.</summary>
    public ExportTable Without(IEnumerable<string> headings)
    {
        var kept = Head.Index().ExceptBy(headings, column => column.Item).Select(column => column.Index).ToArray();
        return kept.Length == Head.Length ? this : new(Name, [.. kept.Select(at => Head[at])],
            Rows.Select(row => (IReadOnlyList<object?>)Array.ConvertAll(kept, at => row[at])));
    }

    /// <summary>The same from a sandbox: each row says so in a last column, as rows are copied into other
    /// sheets.</summary>
    public ExportTable Marked() =>
        new(
            $"{SandboxMark} {Name}",
            Head.Add("Sandbox"),
            Rows.Select(row => (IReadOnlyList<object?>)[.. row, SandboxMark])
        );
}
