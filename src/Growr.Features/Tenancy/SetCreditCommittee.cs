using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Tenancy;

/// <summary>
/// Says from which debt on a loan needs votes, and whose. The first committee and a stricter one count at once. Fewer
/// votes or a new voter wait under `proposals` for a second person. The answer is true once it counts.
/// </summary>
/// <param name="Committee">It replaces the whole previous one. Without tiers, one admin decides again.</param>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record SetCreditCommittee(CreditCommittee Committee) : ApprovingCommand<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        call.NeedsLender();
        var wanted = Committee.Tiers.IsEmpty ? new([], []) : Committee;
        if (wanted.Voters.Any(voter => voter.IsNoBorrower == voter.BorrowerId.HasValue))
            throw RefusedError.Invalid("committee.voters",
                "For each voter, either name their account as a borrower, or state that they have none.");
        return await call.Get<Proposals>().SubmitAsync(call, CommitteeProposal.Kind, "committee", wanted)
            == ProposalOutcome.Done;
    }
}
