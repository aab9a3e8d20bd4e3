using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;
using Growr.Features.Core.Wording;

namespace Growr.Features.Guarantees;

/// <summary>
/// Sets the limit on a member's guarantees, or the organization's default. It counts for new signatures. Raising or
/// removing the default is a proposal, and not possible with an API key.
/// </summary>
/// <param name="Amount">Zero or more. Leave it out to remove the limit; a member then has the default.</param>
/// <param name="UserId">The member; leave it out for the default.</param>
[Needs(Act.MoveLoans), ForKeys(ApiRight.ManageMembers), OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record SetGuaranteeLimit(Money? Amount = null, ActorId? UserId = null)
    : ApprovingCommand<GuaranteeLimit>
{
    protected override async Task<GuaranteeLimit> RunAsync(Call call)
    {
        if (Amount is { IsNegative: true })
            throw RefusedError.Invalid("amount", "Give a limit of zero or more.");
        if (UserId is { } id)
            await call.MemberAsync(id);
        else if (call.Caller.Key is not null)
            throw new RefusedError(Codes.Forbidden, "Your kind of account may not do this.");
        call.Node.Release.Require(Releases.Sixth);
        await call.Get<Proposals>().SubmitAsync(
            call, GuaranteeLimitProposal.Kind, UserId?.Value ?? call.Tenant.Value, new LimitChange(Amount, UserId));
        return await RepeatAsync(call);
    }

    protected override Task<GuaranteeLimit> RepeatAsync(Call call) => GuaranteeLimit.OfAsync(call, UserId);
}

internal sealed class GuaranteeLimitProposal() : InboxProposalKind<LimitChange>(ApprovalRule.RaisingGuaranteeLimit)
{
    public static readonly GuaranteeLimitProposal Kind = new();

    public override Task<ProposalText> DescribeAsync(Call call, Words T, LimitChange change) =>
        Task.FromResult(new ProposalText(
            change.Amount is null
                ? T["Remove the limit on guarantees"]
                : T["Raise the limit on guarantees to {0}", change.Amount],
            T["It applies to all members who have no limit of their own."]));

    public override async Task<bool> NeedsApprovalAsync(Call call, LimitChange change) => change.Member is null
        && (await GuaranteeLimit.OfAsync(call, member: null)).Amount is { } present
        && (change.Amount?.Currency != present.Currency || change.Amount > present);

    public override async Task StoreAsync(AccountsDb db, Call call, Agreed<LimitChange> agreed)
    {
        var member = agreed.Change.Member?.Value ?? "";
        if (await db.FindAsync<GuaranteeLimitRow>(call.Tenant.Value, member) is { } row)
            db.Remove(row);
        if (agreed.Change.Amount is { } limit)
            db.Add(new GuaranteeLimitRow(call.Tenant.Value, member, limit.MinorUnits, limit.Currency.Code));
    }
}

internal sealed record LimitChange(Money? Amount, ActorId? Member);
