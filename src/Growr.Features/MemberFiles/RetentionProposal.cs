using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;
using Growr.Features.Tenancy;

namespace Growr.Features.MemberFiles;

/// <summary>Shortens the retention. One admin could otherwise lend to somebody, and later leave no trace of who.
/// </summary>
internal sealed class RetentionProposal() : ProposalKind<FileRules>(ApprovalRule.ShorteningRetention)
{
    public static readonly RetentionProposal Kind = new();

    public override Task<bool> NeedsApprovalAsync(Call call, FileRules change) =>
        Task.FromResult(change.RetentionYears < call.Organization.FileRules?.RetentionYears);

    public override Task<ProposalText> DescribeAsync(Call call, Words T, FileRules change) =>
        Task.FromResult(new ProposalText(
            T["Shorten the retention after an erasure"],
            T["Years in new loan agreements: {0} instead of {1}.",
                change.RetentionYears, call.Organization.FileRules?.RetentionYears]
            + $" {T["Keep members' files"]}: {(change.AreKept ? T["Yes"] : T["No"])}."));

    public override Task CarryOutAsync(Call call, Agreed<FileRules> agreed)
    {
        call.Change(call.Tenant, new OrganizationChange.SetFileRules(agreed.Change) { Command = call.Command });
        return Task.CompletedTask;
    }
}
