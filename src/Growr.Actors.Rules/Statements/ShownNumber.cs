using System.Globalization;

namespace Growr.Actors.Statements;

/// <summary>A number as its cell shows it, such as "M-", "0105" and "".</summary>
/// <param name="Before">The text before the first digit.</param>
/// <param name="Middle">From the first digit to the last.</param>
/// <param name="After">The text after the last digit.</param>
/// <param name="Digits">Only the digits and the decimal point.</param>
internal sealed record ShownNumber(string Before, string Middle, string After, string Digits)
{
    public string Text => $"{Before}{Middle}{After}";

    public bool IsPercentage => Text.Contains('%', StringComparison.Ordinal);

    /// <summary>What its digits say, without a sign; zero if it has none.</summary>
    public decimal Size { get; } =
        decimal.TryParse($"0{Digits}", NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var size)
            ? size
            : 0;

    /// <summary>Whether it is this number, rounded to the decimals that it has.</summary>
    public bool IsRoundingOf(decimal number) =>
        Math.Round(Math.Abs(number), Size.Scale, MidpointRounding.AwayFromZero) == Size;

    /// <summary>Whether it is this whole number with more digits before it, or with dashes in it.</summary>
    public bool IsCodeOf(decimal number) => number > 0 && decimal.IsInteger(number)
        && !Digits.Contains('.', StringComparison.Ordinal)
        && number.ToString("0", CultureInfo.InvariantCulture) is var own
        && Digits.EndsWith(own, StringComparison.Ordinal)
        && (Digits.Length > own.Length || Middle.AsSpan().ContainsAny('-', '/'));
}
