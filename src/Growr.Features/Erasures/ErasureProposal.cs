using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;
using Growr.Features.Loans;
using Growr.Features.Payments;

namespace Growr.Features.Erasures;

/// <summary>Erases a borrower whose repayment can still bounce, which would reopen a loan without a borrower.</summary>
internal sealed class ErasureProposal() : ProposalKind<EarlyErasure>(ApprovalRule.ErasingEarly)
{
    public static readonly ErasureProposal Kind = new();

    /// <exception cref="RefusedError">ILLEGAL_STATE: it waits, so that no program takes the person for erased.
    /// </exception>
    public static async Task RequireApprovalAsync(Call call, User borrower)
    {
        var loans = await call.Get<LoanLookup>().LoansOfAsync(borrower.Tenant, borrower.Id);
        if (!await call.Get<RecentRepayments>().CanBounceAsync(loans))
            return;
        // The erasure itself takes the ID of the command.
        var proposing = call with { ClientId = call.NewId("erasure proposal") };
        var erasure = new EarlyErasure(borrower.Id, call.Command);
        if (await call.Get<Proposals>().SubmitAsync(proposing, Kind, borrower.Id.Value, erasure)
            == ProposalOutcome.Waits)
            throw new RefusedError(Codes.IllegalState,
                "A repayment can still bounce, so nothing is erased yet. The erasure waits for approval in the inbox.");
    }

    public override async Task<ProposalText> DescribeAsync(Call call, Words T, EarlyErasure change) => new(
        T["Erase {0}", await call.Get<UserAccounts>().FindAsync(change.UserId) is { Name: not "" } borrower
            ? borrower.Name
            : T["Name erased"]],
        T["A repayment can still bounce. Approve this only if the statement shows it as final."]);

    // The second admin must read the warning in the inbox.
    public override EarlyErasure? Combine(EarlyErasure proposed, EarlyErasure sent) => null;

    public override Task CheckAsync(Call call, EarlyErasure change) =>
        EraseUser.RequireStillErasableAsync(call, change.UserId);

    public override Task CarryOutAsync(Call call, Agreed<EarlyErasure> agreed) =>
        EraseUser.EraseAsync(call, agreed.Change.UserId, agreed.Change.Command);
}

/// <summary>A repeat of the command that has asked for it gets the receipt, once it is approved.</summary>
internal sealed record EarlyErasure(ActorId UserId, CommandId Command);
