using Growr.Actors.Investing;
using Growr.Actors.Tenancy;

namespace Growr.Features.Investing;

/// <summary>Withdraws from a signed contract, as long as no money has arrived or is under way.</summary>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record WithdrawIntent(IntentId IntentId) : Command<IntentView>
{
    protected override async Task<IntentView> RunAsync(Call call)
    {
        call.Needs(Scope.Own);
        var (id, intent) = await call.Get<IntentDesk>().IntentAsync(call, IntentId);
        await call.LookForMoneyAsync(id.Tenant, intent);
        // The claim of an escrow may never confirm, and must not keep the investor from her deposit.
        if (intent.Status == IntentStatus.Signed && await call.Get<IEscrows>().ShownAsync(id.Tenant, intent) is null
            && await call.Get<IPaymentsUnderWay>().HasAnyAsync(id.Tenant, intent))
            throw new RefusedError(Codes.IllegalState, "Your payment is on its way, so you can no longer withdraw.");
        return await call.Get<IntentDesk>().DoAsync(call,
            new IntentCommands.WithdrawIntent(id, call.Command, call.User, IntentId));
    }
}
