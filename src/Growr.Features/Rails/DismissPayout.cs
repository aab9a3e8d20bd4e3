using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Rails.Spending;

namespace Growr.Features.Rails;

/// <summary>
/// Takes a payout off the list that has failed, or that was over when its provider said otherwise. In the second case,
/// put its loan right: until now it could not be paid out again.
/// </summary>
/// <param name="Key">Key of the payment.</param>
[Needs(Act.MoveLoans), Essential]
internal sealed record DismissPayout(PaymentKey Key) : Command<SentMoney>
{
    protected override async Task<SentMoney> RunAsync(Call call)
    {
        if (await call.FindWalletPayoutAsync(Key) is not null)
            return await call.ChangePayoutAsync(Key, (_, payout) => Task.FromResult<IWalletPayoutCommand>(
                new WalletPayoutCommands.Acknowledge(payout.Id, call.Command, call.User)));
        var id = Payout.IdOf(call.OwnTenant, Key);
        var sent = await call.FindPayoutAsync(Key);
        if (sent is not { Status: PayoutStatus.Failed, Doubt: null, Why: not null })
            (await call.Node.Entities.Send(new PayoutCommands.DismissDoubt(id, call.Command, call.User))).OrThrow();
        await call.Get<RailRefusals>().ForgetAsync(id.Tenant, sent!.Provider, Key);
        call.Get<MobileMoney>().Wake(id.Tenant);
        return (await call.FindPayoutAsync(Key))!;
    }
}
