using Growr.Actors.Funding;
using Growr.Actors.Tenancy;

namespace Growr.Features.Funding;

/// <summary>Confirms a refund that another admin has entered with `proposeRefund`.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="FundingKey">The refund: `key` of its row in `outOfOrderRefunds`.</param>
[Needs(Act.HandleFunding)]
internal sealed record ConfirmRefund(ProjectKey ProjectKey, FundingKey FundingKey) : Command<FundingRowView>
{
    protected override async Task<FundingRowView> RunAsync(Call call)
    {
        var account = await call.AccountAsync(ProjectKey);
        var confirm = new FundingCommands.ConfirmRefund(call.FundsOf(ProjectKey), call.Command, call.User, FundingKey);
        (await call.Node.Funding.Send(confirm with { Loans = await call.UseDepositsAsync(account) })).OrThrow();
        var proposal = (account.OutOfOrder ?? []).FirstOrDefault(one => one.Row.Key == FundingKey);
        return await call.ShownAsync(ProjectKey, FundingKey, proposal?.Row.IntentId);
    }
}
