using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Rails;

/// <summary>
/// Takes a payout off the list that has failed, or that was over when its provider said otherwise. If the accounts do
/// not agree with the provider yet, this waits in `proposals`, and approving a PAID_AFTER_ALL posts it as a SHORTAGE.
/// To post it to its loan instead, first call `addDisbursement` with a `valueDate`, and confirm that with its `proof`.
/// </summary>
/// <param name="Key">Key of the payment.</param>
/// <param name="Reason">For mobile money: the reason in words. Whoever proposes this must give one.</param>
[Needs(Act.MoveLoans), Essential, OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record DismissPayout(PaymentKey Key, string? Reason = null) : ApprovingCommand<SentMoney>
{
    protected override async Task<SentMoney> RunAsync(Call call) =>
        await (await call.PayoutMethodAsync(Key)).DismissAsync(call, Key, Input.OptionalWords(Reason));

    protected override async Task<SentMoney> RepeatAsync(Call call) =>
        (await (await call.PayoutMethodAsync(Key)).FindAsync(call, Key))!;
}
