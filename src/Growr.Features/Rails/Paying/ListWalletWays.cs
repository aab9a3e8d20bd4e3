using Growr.Actors.Tenancy;

namespace Growr.Features.Rails.Paying;

/// <summary>The networks on which your organization's wallets take repayments. `paymentWays` has mobile money.
/// </summary>
[Named("walletWays"), Needs(Act.ReadLoans)]
internal sealed record ListWalletWays : Query<IReadOnlyList<WalletWay>>
{
    protected override async Task<IReadOnlyList<WalletWay>> RunAsync(Call call) =>
        await call.Get<PayLinks>().WaysAsync(call.Tenant);
}
