using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;

namespace Growr.Features.Tenancy;

/// <summary>A looser committee. One admin could otherwise end it, approve a loan, and set it again.</summary>
internal sealed class CommitteeProposal() : ProposalKind<CreditCommittee>(ApprovalRule.LooseningCommittee)
{
    public static readonly CommitteeProposal Kind = new();

    public static string TierIn(Words T, VoteTier tier) => T["Votes from a debt of {0}: {1}.", tier.From, tier.Votes];

    public override Task<bool> NeedsApprovalAsync(Call call, CreditCommittee change) =>
        Task.FromResult(change.Loosens(call.Organization.Committee));

    public override async Task CheckAsync(Call call, CreditCommittee change)
    {
        if (change.FaultIn(call.Organization.Currency) is { } fault)
            throw new RefusedError(fault);
        foreach (var voter in change.Voters)
        {
            if (await FindAsync(call, voter.UserId)
                is not { Type: UserType.OriginatorAdmin or UserType.Auditor, Status: UserStatus.Active })
                throw RefusedError.Invalid("committee.voters",
                    "Each voter must be one of your admins or auditors, who has registered and is not blocked.");
            if (voter.BorrowerId is { } own && await FindAsync(call, own) is not { Type: UserType.Borrower })
                throw RefusedError.Invalid("committee.voters", "No such borrower.");
        }
    }

    public override async Task<ProposalText> DescribeAsync(Call call, Words T, CreditCommittee change)
    {
        var lines = change.Tiers.Select(tier => TierIn(T, tier)).ToList();
        foreach (var voter in change.Voters)
            lines.Add(voter.BorrowerId is { } own
                ? T["{0} votes, and borrows as {1}.", await NameAsync(voter.UserId), await NameAsync(own)]
                : T["{0} votes, and has no account as a borrower.", await NameAsync(voter.UserId)]);
        return new(T["Change the credit committee"],
            lines is [] ? T["One admin decides on each loan."] : string.Join(' ', lines));

        async Task<string> NameAsync(ActorId id) =>
            await FindAsync(call, id) is { Name: not "" } user ? user.Name : T["Name erased"];
    }

    public override Task CarryOutAsync(Call call, Agreed<CreditCommittee> agreed)
    {
        call.Change(call.Tenant, new OrganizationChange.SetCommittee(agreed.Change)
        {
            Command = call.Command,
            IsApproved = agreed.Approved is not null,
        });
        return Task.CompletedTask;
    }

    private static async Task<User?> FindAsync(Call call, ActorId id) =>
        await call.Get<UserAccounts>().FindAsync(id) is { } user && user.Tenant == call.Tenant ? user : null;
}
