using Growr.Features.Core.Wording;
using Growr.Features.Escrow;
using Growr.Features.Rails;
using Growr.Features.Rails.Balances;
using Growr.Features.Rails.Watching;

namespace Growr.Web.Portals.Office;

/// <summary>What Today and the inbox ask an admin to do about wallets.</summary>
internal static class WalletTasks
{
    public const string Path = "office/money/wallets";

    public static async Task<List<(string Path, string Text)>> FindAsync(Visit visit, IEnumerable<RailView> rails)
    {
        var tasks = rails.Where(rail => rail.Wallet is not null)
            .SelectMany(rail => FaultsOf(visit, rail).Select(text => (Path, $"{rail.Title}: {text}"))).ToList();
        tasks.AddRange(
            from balance in await visit.AskAsync(new ListWalletBalances())
            join rail in rails on balance.Provider equals rail.Provider
            from text in DifferencesOf(visit.Words, balance, isMobile: rail.Wallet is null)
            select (rail.Wallet is null ? "office/money/providers" : Path, $"{rail.Title}: {text}"));
        if ((await visit.AskAsync(new GetPayments(Unmatched: true) { First = 1 })).TotalCount is > 0 and var count)
            tasks.Add((Path,
                visit.Words.Count(
                    count, "{0} payment to a wallet needs review", "{0} payments to wallets need review")));
        foreach (var intent in visit.OffersWallets ? await visit.AskAsync(new ListEndingEscrows()) : [])
            tasks.Add(($"office/projects/{intent.ProjectKey}/investors",
                visit.Words["Claim the escrow of {0}, before the investor can take it back alone", intent.Investor]));
        return tasks;
    }

    public static IEnumerable<string> WarningsOf(Visit visit, RailView rail) =>
        rail.IsPaused ? FaultsOf(visit, rail).Prepend(ProviderTasks.PauseOf(visit.Words, rail)) : FaultsOf(visit, rail);

    private static IEnumerable<string> FaultsOf(Visit visit, RailView rail)
    {
        var T = visit.Words;
        foreach (var refusal in rail.Refusals)
        {
            var since = TimeZoneInfo.ConvertTime(refusal.Since, visit.Zone).DateTime;
            var when = T["Silent since {0}, {1}.", DateOnly.FromDateTime(since), $"{since:HH:mm}"];
            yield return $"{when} {T.Say(refusal.Advice)}";
        }
        if (rail.Wallet is { IsGapLarge: true, Gap: var gap })
            yield return T[
                "{0} addresses in a row are unpaid. Raise the gap limit in your wallet to see all money.", gap];
    }

    public static IEnumerable<string> DifferencesOf(Words T, WalletBalance balance, bool isMobile)
    {
        if (balance.Shortfall is { } lost)
            yield return isMobile
                ? T["{0} has left the account without a listed transaction.", MoneyOf(lost)]
                : T["{0} has left the wallet without a listed transaction.", $"{lost}"];
        if (balance.Surplus is { } gained)
            yield return isMobile
                ? T["{0} has come into the account without a listed transaction.", MoneyOf(gained)]
                : T["{0} has come into the wallet without a listed transaction.", $"{gained}"];
    }

    /// <summary>The token of a provider of mobile money is its currency.</summary>
    public static Money MoneyOf(TokenAmount amount) => new((long)amount.Count(), Currency.Parse(amount.Token));

    public static string Describe(Words T, WalletAbilities wallet) => string.Join(' ',
        wallet.Pays
            ? T["This wallet takes payments and sends payouts."]
            : T["This wallet takes payments. For payouts, enter both limits."],
        wallet.TakesGifts
            ? T["It can take gifts."]
            : T["It cannot take gifts, so projects publish no Lightning address."],
        wallet.TellsBalance
            ? null
            : T["Its balance cannot be checked. Allow the connection to read it, and connect again."]);

    public static string EffectOf(Words T, WalletProposal proposal) =>
        proposal.IsUsedBefore ? T["It will only be watched, from the time of the backup."]
        : proposal.IsSameWallet ? T["The wallet stays the same, and its settings change."]
        : T["This wallet will get all money that comes in. Confirm it only if it is ours."];
}
