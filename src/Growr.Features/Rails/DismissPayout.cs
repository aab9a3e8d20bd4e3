using Growr.Actors.Tenancy;

namespace Growr.Features.Rails;

/// <summary>
/// Takes a payout off the list that has failed, or that was over when its provider said otherwise. In the second case,
/// put its loan right: until now it could not be paid out again.
/// </summary>
/// <param name="Key">Key of the payment.</param>
[Needs(Act.MoveLoans), Essential, OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record DismissPayout(PaymentKey Key) : Command<SentMoney>
{
    protected override async Task<SentMoney> RunAsync(Call call) =>
        await (await call.PayoutMethodAsync(Key)).DismissAsync(call, Key);

    protected override async Task<SentMoney> RepeatAsync(Call call) =>
        (await (await call.PayoutMethodAsync(Key)).FindAsync(call, Key))!;
}
