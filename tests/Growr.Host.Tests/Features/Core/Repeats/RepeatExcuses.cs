namespace Growr.Host.Tests.Features.Core.Repeats;

/// <summary>The repeats that may fail the test, with the reason for each.</summary>
internal static class RepeatExcuses
{
    public static readonly Dictionary<(string Mutation, Repeat When), string> All = new()
    {
        [("confirmSecondFactor", Repeat.AtOnce)] = "It is refused, because only hashes of its recovery codes are kept.",
        [("collectHistory", Repeat.Later)] = "It answers with the current history, which is issued when it is read.",
    };

    /// <summary>A repeated sign-in returns the same tokens, and counts as an attempt. A later one is new.</summary>
    public static readonly string[] TablesOfSigningIn = ["refresh_tokens", "locks"];
}
