using System.Collections.Immutable;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;
using Growr.Features.Loans;

namespace Growr.Features.Sheets;

/// <summary>Pauses the loans that a group's members had when it was proposed. Its subject is the group.</summary>
internal sealed class GroupPauseProposal() : ProposalKind<GroupPause>(ApprovalRule.PausingLoan)
{
    public static readonly GroupPauseProposal Kind = new();

    public override string Name => "PausingGroup";

    public override Task<ProposalText> DescribeAsync(Call call, Words T, GroupPause change) =>
        Task.FromResult(new ProposalText(
            T["The lateness of the group {0} is to be paused", change.GroupName],
            T["Loans: {0}. They are not late from {1} until the day before {2}. For investors these days count.",
                T.Of(change.Loans.Length), T.Of(change.Days.FromOn), T.Of(change.Days.UntilOn)],
            change.Reason));

    public override GroupPause? Combine(GroupPause proposed, GroupPause sent) => null;

    public override Task CheckAsync(Call call, GroupPause change)
    {
        if (change.Loans.IsEmpty)
            throw new RefusedError(Codes.IllegalState, "No member of this group has a running loan on this day.");
        foreach (var loan in change.Loans)
            call.RequireAccepted(CommandFor(call, loan, change));
        return Task.CompletedTask;
    }

    public override async Task CarryOutAsync(Call call, Agreed<GroupPause> agreed)
    {
        foreach (var loan in agreed.Change.Loans)
            await call.ChangeAsync(CommandFor(call, loan, agreed.Change) with
            {
                Reason = await call.ReasonAsync(loan, agreed.Change.Reason),
            });
    }

    private static LoanCommands.PauseLateness CommandFor(Call call, LoanKey loan, GroupPause pause) =>
        new(call.IdOf(loan), call.Command, call.User, pause.Days.FromOn, pause.Days.UntilOn, Reason: "");
}

internal sealed record GroupPause(
    string GroupName, DelinquencyPause Days, string Reason, ImmutableArray<LoanKey> Loans);
