namespace Growr.Host.Tests.Features.Core.Repeats;

/// <summary>The repeats that may fail the test, with the reason for each.</summary>
internal static class RepeatExcuses
{
    public static readonly Dictionary<(string Mutation, Repetition When), string> All = new()
    {
        [("confirmSecondFactor", Repetition.AtOnce)] = "It is refused: only hashes of its recovery codes are kept.",
        [("collectHistory", Repetition.Later)] = "It answers with the current history, which is issued when read.",
    };

    /// <summary>Commands that use their ID, but can succeed or begin their work before they need it.</summary>
    public static readonly string[] NeedIdLate =
    [
        "announceRemoteFunding", "dismissPayout", "dismissSpend", "leaveCustody", "moveMeeting", "openSheet",
        "sendTestMessage", "writeOffCostDebt",
    ];

    /// <summary>A repeated sign-in returns the same tokens, and counts as an attempt. A later one is new.</summary>
    public static readonly string[] TablesOfSigningIn = ["refresh_tokens", "locks"];
}
