using Growr.Actors.Funding;
using Growr.Actors.Tenancy;

namespace Growr.Features.Funding;

/// <summary>Drops an entry of capital that waits for approval.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="FundingKey">The entry: `key` of its row in `proposedFunding`.</param>
[Needs(Act.HandleFunding), OnRepeat(Repeat.RunAgain)]
internal sealed record RejectFunding(ProjectKey ProjectKey, FundingKey FundingKey) : Command<CapitalView>
{
    protected override async Task<CapitalView> RunAsync(Call call)
    {
        var proposal = (await call.AccountAsync(ProjectKey)).Waiting().FirstOrDefault(one => one.Row.Key == FundingKey);
        (await call.Node.Funding.Send(new ProposedEntryCommands.RejectEntry(
            call.FundsOf(ProjectKey), call.Command, call.User, FundingKey))).OrThrow();
        await call.ReleaseReferenceAsync(ProjectKey, proposal?.Row);
        return await CapitalView.OfAsync(call, await call.AccountAsync(ProjectKey));
    }
}
