using Growr.Features.Rails.Balances;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Watching;

namespace Growr.Host.Tests.Features.Rails.Balances;

internal static class BalanceReadings
{
    /// <summary>Reads a balance twice, since only then a difference counts.</summary>
    public static async Task<WalletBalance> BalanceAsync(
        this WalletOffice office, string provider, string token = "BTC")
    {
        var wallets = office.Gate.Get<Wallets>();
        var wallet = (await wallets.CurrentAsync(office.Tenant, wallets.Named(provider)!))!;
        var key = new PollKey(office.Tenant, provider, wallet.Kind.HasInvoices ? wallet.Number : 0);
        await office.PollAsync(provider);
        await office.Gate.Get<BalanceJob>().CompareNowAsync(key);
        await office.Gate.Get<BalanceJob>().CompareNowAsync(key);
        return Assert.Single(await office.AskAsync(new ListWalletBalances()),
            one => (one.Provider, one.Balance.Token) == (provider, token));
    }

    /// <summary>Compares a balance whether or not that is due.</summary>
    private static async Task CompareNowAsync(this BalanceJob job, PollKey key)
    {
        await job.RunNowAsync(key);
        // A job forgets when a key is due if its organization is not served.
        await job.RunKeyAsync(key, new(Serves: _ => false));
        await job.RunNowAsync(key);
    }

    public static Task<WalletBalance> HoldsAsync(this PayingOffice office, long sat)
    {
        office.Outside.BalanceSat = sat;
        return office.Office.BalanceAsync(office.Rail.Name);
    }

    public static (string? Shortfall, string? Surplus) Differences(this WalletBalance balance) =>
        (balance.Shortfall?.Units, balance.Surplus?.Units);
}
