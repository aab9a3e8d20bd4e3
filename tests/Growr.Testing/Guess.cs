namespace Growr.Testing;

/// <summary>Codes are made with random keys, so any fixed code is the right one now and then.</summary>
public static class Guess
{
    /// <summary>Six digits that are none of the right codes.</summary>
    public static string Wrong(params IReadOnlyCollection<string?> right) =>
        "0123456789".Select(digit => new string(digit, 6)).First(code => !right.Contains(code));
}
