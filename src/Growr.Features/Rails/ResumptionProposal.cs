using System.Collections.Immutable;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;
using Growr.Features.Core.Wording;

namespace Growr.Features.Rails;

/// <summary>
/// Ends a <see cref="RestoreHold"/>. It always needs approval, because whoever sends the statement can take lines out
/// of it.
/// </summary>
internal sealed class ResumptionProposal() : ProposalKind<Resumption>(ApprovalRule.DismissingSpend)
{
    public static readonly ResumptionProposal Kind = new();

    public override string Name => "ResumingPayouts";

    public override Task<ProposalText> DescribeAsync(Call call, Words T, Resumption change) =>
        Task.FromResult(new ProposalText(
            T["Payouts by {0} are to be resumed", change.Hold.Title],
            change.NotForLoans.IsEmpty
                ? T["Confirm this only if the accounts have every payout on the provider's statement since {0}.",
                    change.Hold.Since]
                : T["The accounts lack these payments of {0} in all: {1}. Confirm this only if none was for a loan.",
                    change.Total, string.Join(", ", change.NotForLoans)]));

    public override AuditNote NoteOf(Resumption change) => new(change.Hold.Provider);

    public override async Task CheckAsync(Call call, Resumption change)
    {
        if (await RestoreHold.FindAsync(call, RailAccess.KindOf(change.Hold.Provider)) != change.Hold)
            throw Proposals.NotOpen;
    }

    public override Task StoreAsync(AccountsDb db, Call call, Agreed<Resumption> agreed) =>
        RestoreHolds.Of(agreed.Change.Hold.Provider).ClearAsync(db, call.Tenant);

    public override Task CarryOutAsync(Call call, Agreed<Resumption> agreed)
    {
        call.Get<MobileMoney>().Wake(call.Tenant);
        return Task.CompletedTask;
    }
}

/// <summary>The total is that of those payments that are final and could be read.</summary>
internal sealed record Resumption(RestoreHold Hold, ImmutableArray<string> NotForLoans, Money Total);
