using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Operating;

/// <summary>
/// States that one of `laterHosts` has done no work of your organization, so that it no longer holds your payouts. A
/// second admin must send the same command, or use `confirmProposal`. False while that is still to come.
/// </summary>
/// <param name="Host">As `laterHosts` names it.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record StayAtHost(string Host) : ApprovingCommand<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        var change = new DismissedHost(Input.Id(Host, "host"));
        var outcome = await call.Get<Proposals>().SubmitAsync(call, StayProposal.Kind, Host, change);
        return outcome == ProposalOutcome.Done;
    }
}
