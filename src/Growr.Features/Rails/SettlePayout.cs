using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Rails;

/// <summary>
/// Says what became of a payout that has a `doubt`, or withdraws one that has not reached its provider. Look in the
/// provider's statement first: a payout that is ended here can be made again. Two admins must say the same, unless it
/// is withdrawn before it was signed or sent. For mobile money the second can also use `confirmProposal`.
/// </summary>
/// <param name="Key">Key of the payment.</param>
/// <param name="Proof">The provider's ID of the transfer, if the money has moved; leave it out if none has.</param>
/// <param name="ValueDate">The day the money moved; by default the day of the order.</param>
/// <param name="Reason">For mobile money: the reason in words. Whoever proposes this must give one.</param>
[Needs(Act.MoveLoans), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record SettlePayout(
    PaymentKey Key, string? Proof = null, DateOnly? ValueDate = null, string? Reason = null)
    : ApprovingCommand<SentMoney>
{
    protected override async Task<SentMoney> RunAsync(Call call)
    {
        // A day before the order means the day of the order.
        var receipt = Proof is null
            ? null
            : new PayoutReceipt(Input.Words(Proof), null, await call.TodayAsync(), ValueDate ?? DateOnly.MinValue);
        return await (await call.PayoutMethodAsync(Key)).SettleAsync(call, Key, receipt, Input.OptionalWords(Reason));
    }
}
