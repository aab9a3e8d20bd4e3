using Growr.Features.Core.Wording;

namespace Growr.Web.Portals.Parts;

/// <summary>The scale of a chart. It begins at zero, and has a line at its half and at its top.</summary>
/// <param name="Top">In whole units of the currency.</param>
internal sealed record Axis(decimal Top)
{
    // Charts are drawn for a phone, so that their text is never scaled down.
    public const int Width = 330;
    public const int Left = 54;
    public const int Floor = 176;
    public const int Height = 164;

    /// <summary>Ends at a round number that is at most a third above the largest amount.</summary>
    public static Axis For(IEnumerable<Money> amounts)
    {
        var half = amounts.Select(UnitsOf).Append(0).Max() / 2;
        var power = 1m;
        while (half > power * 10)
            power *= 10;
        return new(2 * power * Steps.First(step => step * power >= half));
    }

    public int HeightOf(Money amount) => (int)(Math.Max(0, UnitsOf(amount)) / Top * Height);

    /// <summary>The three lines, with the place and the label of each.</summary>
    public IEnumerable<(int Y, string Label)> Lines(Words T) =>
        Enumerable.Range(0, 3).Select(half => (Floor - half * Height / 2, Short(T, Top * half / 2)));

    private static decimal UnitsOf(Money amount) => (decimal)amount.MinorUnits / amount.Currency.MinorUnitsPerUnit;

    private static string Short(Words T, decimal units) =>
        units >= 1_000_000 ? $"{T.Of(units / 1_000_000)} M" : units >= 1_000 ? $"{T.Of(units / 1_000)} k" : T.Of(units);

    private static readonly decimal[] Steps = [1, 1.2m, 1.5m, 2, 2.5m, 3, 4, 5, 6, 8, 10];
}
