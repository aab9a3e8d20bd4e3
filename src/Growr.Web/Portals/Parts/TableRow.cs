namespace Growr.Web.Portals.Parts;

/// <summary>A row of a table of figures.</summary>
/// <param name="Head">What the row is about.</param>
/// <param name="Cells">One for each further column.</param>
public sealed record TableRow(string Head, params IReadOnlyList<string> Cells)
{
    /// <summary>Where the head leads.</summary>
    public string? To { get; init; }

    /// <summary>True for a head that somebody typed.</summary>
    public bool IsName { get; init; }
}
