using System.Collections.Immutable;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;
using Growr.Features.Loans;

namespace Growr.Features.Sheets;

/// <summary>A sheet opens at once. Its excuse needs approval for a past day, and for long arrears.</summary>
internal sealed class MeetingProposal() : ProposalKind<LateMeeting>(ApprovalRule.BackdatingMeeting)
{
    public static readonly MeetingProposal Kind = new();

    public override Task<ProposalText> DescribeAsync(Call call, Words T, LateMeeting change) =>
        Task.FromResult(new ProposalText(
            T["Payments at a meeting of {0} are to count as on time: {1}", change.GroupName, T.Of(change.Meeting.On)],
            T["Members who paid by that day are on time, and their late fees are counted again."]));

    // Opening a sheet is never refused for want of a second person, so only the inbox confirms.
    public override LateMeeting? Combine(LateMeeting proposed, LateMeeting sent) => null;

    public override Task CarryOutAsync(Call call, Agreed<LateMeeting> agreed) => Task.WhenAll(agreed.Change.Loans
        .Select(async key => await MeetingDays.TellAsync(call, await call.LoanAsync(key), agreed.Change.Meeting)));

    protected override LateMeeting? Adopted(LateMeeting change) =>
        change.IsByAdmin ? null : change with { IsByAdmin = true };
}

internal sealed record LateMeeting(
    string GroupName, GroupMeeting Meeting, ImmutableArray<LoanKey> Loans, bool IsByAdmin);
