using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Rails;

/// <summary>
/// Lets the node send a payment that another admin has entered with `addDisbursement`, `addReturn` or `orderRefund`, by
/// mobile money or from the wallet of its rail. From then on the provider or the network confirms or ends it. Both
/// admins must be two persons: see `confirmAdmin`.
/// </summary>
/// <param name="Key">Key of the payment.</param>
/// <param name="Provider">One of `paymentWays`; by default the first that can do it.</param>
/// <param name="Token">From a wallet: one of the tokens in `payoutRails`; by default the first.</param>
/// <param name="FeeRate">
/// For a PSBT, in sat/vB; by default the chain node's estimate. It is needed if there is no estimate for six blocks, or
/// if that exceeds 300 sat/vB or a tenth of the amount. It can be 1 to 1,000, as long as the fee does not exceed the
/// amount.
/// </param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record SendPayout(PaymentKey Key, string? Provider = null, string? Token = null, int? FeeRate = null)
    : ApprovingCommand<SentMoney>
{
    protected override async Task<SentMoney> RunAsync(Call call) =>
        await (await call.PayoutMethodAsync(Key)).SendAsync(call, this);
}
