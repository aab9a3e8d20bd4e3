namespace Growr.Actors.Statements;

/// <summary>A cell is read with fewer decimals than it stores.</summary>
/// <param name="Stored">The number that it stores.</param>
/// <param name="IsWholeCents">True if that number could be meant as it is, as 1083.50 and 12.5% could.</param>
internal sealed record Rounding(string Stored, bool IsWholeCents)
{
    /// <summary>Of the cell in its row, from 0.</summary>
    public int Place { get; init; }
}
