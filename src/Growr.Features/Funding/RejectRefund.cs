using Growr.Actors.Funding;
using Growr.Actors.Tenancy;

namespace Growr.Features.Funding;

/// <summary>Drops a refund that waits for a second admin.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="FundingKey">The refund: `key` of its row in `outOfOrderRefunds`.</param>
[Needs(Act.HandleFunding), OnRepeat(Repeat.RunAgain)]
internal sealed record RejectRefund(ProjectKey ProjectKey, FundingKey FundingKey) : Command<CapitalView>
{
    protected override async Task<CapitalView> RunAsync(Call call)
    {
        var account = await call.AccountAsync(ProjectKey);
        var proposal = account.OutOfOrder?.FirstOrDefault(one => one.Row.Key == FundingKey);
        (await call.Node.Funding.Send(
            new FundingCommands.RejectRefund(call.FundsOf(ProjectKey), call.Command, call.User, FundingKey))).OrThrow();
        await call.ReleaseReferenceAsync(ProjectKey, proposal?.Row);
        return await CapitalView.OfAsync(call, await call.AccountAsync(ProjectKey));
    }
}
