using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;

namespace Growr.Features.Rails.Balances;

/// <summary>
/// Says that you have reviewed the shortfall and the surplus of one of `walletBalances`. Both return to zero, and
/// payouts that were held go on. It posts nothing.
/// </summary>
/// <param name="Provider">Name of the rail, such as LIGHTNING.</param>
/// <param name="Token">Such as BTC.</param>
/// <param name="Revision">As you have read it. CONFLICT if another difference has been found since.</param>
[Needs(Act.ManageOrganization), Essential, OnRepeat(Repeat.OwnAnswer)]
internal sealed record ReviewBalance(string Provider, string Token, int Revision) : Command<WalletBalance>
{
    protected override Task<WalletBalance> RunAsync(Call call) => call.Get<AccountsStore>().DoAsync(async db =>
    {
        var row = await db.Balances.FindAsync(call.Tenant.Value, Input.Words(Provider), Input.Words(Token))
            ?? throw new RefusedError(Codes.NotFound, "No such balance has been read.");
        if (row.Revision != Revision)
            throw new RefusedError(Codes.Conflict, "The difference has changed. Review the new figures.");
        (row.Shortfall, row.Surplus, row.Version) = ("0", "0", row.Version + 1);
        return WalletBalance.Of(row);
    });

    protected override async Task<WalletBalance> RepeatAsync(Call call)
    {
        var row = await call.Get<AccountsStore>().DoAsync(
            db => db.Balances.FindAsync(call.Tenant.Value, Input.Words(Provider), Input.Words(Token)).AsTask());
        return row is null ? await base.RepeatAsync(call) : WalletBalance.Of(row);
    }
}
