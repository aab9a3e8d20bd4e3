using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Balances;

/// <summary>The balances of wallets and mobile money, and the changes that no listed transaction explains.</summary>
[Named("walletBalances"), Needs(Act.ManageOrganization)]
internal sealed record ListWalletBalances : Query<IReadOnlyList<WalletBalance>>
{
    protected override async Task<IReadOnlyList<WalletBalance>> RunAsync(Call call) =>
        (await call.Get<AccountsStore>().DoAsync(db => db.Balances.Where(row => row.TenantId == call.Tenant.Value)
            .OrderBy(row => row.Provider).ThenBy(row => row.Token).ToListAsync())).ConvertAll(WalletBalance.Of);
}

/// <summary>The balance of one token on one rail.</summary>
/// <param name="Provider">Name of the rail, such as LIGHTNING.</param>
/// <param name="Balance">What the wallet held at the last reading.</param>
/// <param name="ReadAt">When that was.</param>
/// <param name="Shortfall">What has left unlisted since the last review; null if nothing has. It holds Lightning
/// payouts.</param>
/// <param name="Surplus">What has come unlisted since the last review; null if nothing has.</param>
/// <param name="Revision">Grows with each new difference; `reviewBalance` needs it.</param>
internal sealed record WalletBalance(
    string Provider, TokenAmount Balance, DateTimeOffset ReadAt, TokenAmount? Shortfall, TokenAmount? Surplus,
    int Revision)
{
    internal static WalletBalance Of(BalanceRow row)
    {
        var balance = new TokenAmount(row.Token, row.Balance, row.Digits);
        return new(row.Provider, balance, row.ReadAt, Some(row.Shortfall), Some(row.Surplus), row.Revision);

        TokenAmount? Some(string units) => units is "0" ? null : balance with { Units = units };
    }
}
