using Growr.Actors.Funding;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Payments;

namespace Growr.Features.Funding;

/// <summary>
/// Proposes to write off a project's `costDebt`, which its investors then see as `lost`. It waits in `proposals`. The
/// organization's own cash that becomes free later still makes up for that loss.
/// </summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
[Needs(Act.HandleFunding), OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record WriteOffCostDebt(ProjectKey ProjectKey, string Reason) : Command<CapitalView>
{
    protected override async Task<CapitalView> RunAsync(Call call)
    {
        await call.AccountAsync(ProjectKey);
        var reason = Input.Words(Reason);
        await call.Get<ICashSharing>().ShareAsync(call.Tenant);
        var lostCash = (await call.AccountAsync(ProjectKey)).MissingOrNone().Gone().Lost();
        await call.Get<Proposals>()
            .SubmitAsync(call, CostDebtProposal.Kind, ProjectKey.Value, new CostWriteOff(ProjectKey, lostCash, reason));
        return await RepeatAsync(call);
    }

    protected override async Task<CapitalView> RepeatAsync(Call call) =>
        await CapitalView.OfAsync(call, await call.AccountAsync(ProjectKey));
}
