using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;

namespace Growr.Features.Tenancy;

/// <summary>Turns the account checks off. One admin could otherwise do so, act, and turn them on again.</summary>
internal sealed class AccountChecksProposal() : InboxProposalKind<string>(ApprovalRule.EndingAccountChecks)
{
    public static readonly AccountChecksProposal Kind = new();

    /// <summary>Proposes it, or agrees to it. The ID of the caller's command belongs to its other changes.</summary>
    public static Task SubmitAsync(Call call) =>
        call.Get<Proposals>().SubmitAsync(call with { ClientId = call.NewId(Subject) }, Kind, Subject, "off");

    public override Task<ProposalText> DescribeAsync(Call call, Words T, string change) =>
        Task.FromResult(new ProposalText(
            T["Turn the account checks off"],
            T["Under Basic, one person with two accounts can then record a payout, and reset accounts act at once."]));

    public override Task CarryOutAsync(Call call, Agreed<string> agreed)
    {
        call.Change(call.Tenant, new OrganizationChange.EndAccountChecks { Command = call.Command });
        return Task.CompletedTask;
    }

    private const string Subject = "account checks";
}
