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

    public ExportTable WithoutLast(int columns) =>
        new(Name, Head[..^columns], Rows.Select(row => (IReadOnlyList<object?>)[.. row.SkipLast(columns)]));

    /// <summary>The same from a sandbox: each row says so in a last column, as rows are copied into other
    /// sheets.</summary>
    public ExportTable Marked() =>
        new(
            $"{SandboxMark} {Name}",
            Head.Add("Sandbox"),
            Rows.Select(row => (IReadOnlyList<object?>)[.. row, SandboxMark])
        );
}
