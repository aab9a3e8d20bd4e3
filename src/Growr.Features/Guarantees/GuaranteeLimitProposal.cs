using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;
using Growr.Features.Core.Wording;

namespace Growr.Features.Guarantees;

internal sealed class GuaranteeLimitProposal() : ProposalKind<LimitChange>(ApprovalRule.RaisingGuaranteeLimit)
{
    public static readonly GuaranteeLimitProposal Kind = new();

    public override Task<ProposalText> DescribeAsync(Call call, Words T, LimitChange change) =>
        Task.FromResult(new ProposalText(
            change.Amount is null
                ? T["Remove the limit on guarantees"]
                : T["Raise the limit on guarantees to {0}", change.Amount],
            T["It applies to all members who have no limit of their own."]));

    public override async Task<bool> NeedsApprovalAsync(Call call, LimitChange change) => change.Member is null
        && (await call.Get<GuaranteeLimits>().OfAsync(call.Tenant, member: null)).Amount is { } present
        && (change.Amount?.Currency != present.Currency || change.Amount > present);

    public override Task StoreAsync(AccountsDb db, Call call, Agreed<LimitChange> agreed) =>
        GuaranteeLimits.StoreAsync(db, call.Tenant, agreed.Change);
}

internal sealed record LimitChange(Money? Amount, ActorId? Member);
