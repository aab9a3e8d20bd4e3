using System.Text.RegularExpressions;
using Growr.Actors.Common;

namespace Growr.Actors.Rails;

/// <summary>Whether an entry that a person has made may be money that the node has seen by itself.</summary>
public static partial class SameMoney
{
    /// <summary>The hash in a proof or a typed reference, also inside a link; null if it has none.</summary>
    public static string? TransactionOf(string reference) =>
        Hash().Match(TypedText.Visible(reference)) is { Success: true } found
            ? found.Groups[1].Value.ToLowerInvariant()
            : null;

    /// <summary>Whether a reference is only a hash, with or without 0x and the number of an output.</summary>
    public static bool IsTransaction(string reference) => OnlyHash().IsMatch(TypedText.Visible(reference).Trim());

    /// <summary>Whether a reference is long enough to be a hash, however it is spaced. No bank's is.</summary>
    public static bool MayBeTransaction(string? reference) => Reference.Canonical(reference ?? "").Length >= 64;

    /// <summary>A proof, and each such reference that names it.</summary>
    public static IEnumerable<string> FormsOf(string proof) => Hash().Match(proof) is { Success: true } found
        ? new[] { proof, $"{found}", $"0x{found}", $"{found.Groups[1]}", $"0x{found.Groups[1]}" }.Distinct()
        : [proof];

    /// <summary>Whether a reference names a proof's transaction, and no other payment in it.</summary>
    public static bool Names(string? reference, string proof) =>
        reference is not null && TransactionOf(reference) is { } named && named == TransactionOf(proof)
        && Hash().Match(reference).Groups[2].Value is var place
        && (place == "" || place == Hash().Match(proof).Groups[2].Value);

    /// <summary>Whether a reference has a proof's transaction with a slip. Two real hashes never are so close.
    /// </summary>
    public static bool Misspells(string? reference, string proof) =>
        reference is not null && TransactionOf(reference) is { } typed && TransactionOf(proof) is { } real
        && typed != real && MayBeMistyped(typed, real);

    /// <summary>People use other rates, and enter money days later. Weekly instalments are not alike.</summary>
    public static bool IsAlike(Money amount, DateOnly on, Money other, DateOnly otherOn) =>
        amount.Currency == other.Currency && IsNear(on, otherOn)
        && Int128.Abs((Int128)amount.MinorUnits - other.MinorUnits) * 10 <= Money.Max(amount, other).MinorUnits;

    /// <summary>Whether two long references differ in at most two characters, or one of them lacks one.</summary>
    public static bool MayBeMistyped(string reference, string other)
    {
        var both = new[] { reference, other }.Select(Reference.Canonical).OrderBy(text => text.Length).ToList();
        return both is [{ Length: >= 8 } shorter, var longer] && (shorter.Length == longer.Length
            ? shorter.Zip(longer).Count(pair => pair.First != pair.Second) <= 2
            : Enumerable.Range(0, longer.Length).Any(at => longer.Remove(at, 1) == shorter));
    }

    public static bool IsNear(DateOnly on, DateOnly otherOn) =>
        Math.Abs(on.DayNumber - otherOn.DayNumber) <= DaysApartMax;

    [GeneratedRegex("([0-9a-fA-F]{64})(:[0-9]+)?")]
    private static partial Regex Hash();

    [GeneratedRegex(@"^(0[xX])?[0-9a-fA-F]{64}(:(0|[1-9][0-9]*))?\z")]
    private static partial Regex OnlyHash();

    private const int DaysApartMax = 5;
}
