namespace Growr.Features.Nostr.Gifts;

/// <summary>What strangers can make grow by a Lightning address.</summary>
internal static class GiftLimits
{
    public const long MillisatPerSat = 1_000;
    public const long SatMax = 10_000_000;

    /// <summary>In an hour, for one project. Paid ones do not count, because wallets share addresses.</summary>
    public const int UnpaidPerClientMax = 10;

    /// <summary>In an hour.</summary>
    public const int UnpaidPerProjectMax = 100;

    /// <summary>Of a project. It is more than a day's, so only a wallet that cannot be read leads to it.</summary>
    public const int UnpaidKeptMax = 3_000;

    /// <summary>Requests that wait for the wallet of one organization.</summary>
    public const int WaitingMax = 8;

    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10);

    /// <summary>Each gift is an entry of the project's account for ever, so filling that must be expensive.</summary>
    public static long SatMin(int paidCount) => paidCount < 1_000 ? 21 : 1_000;
}
