using Growr.Actors.Identity;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Loans;

namespace Growr.Features.Payments;

/// <summary>
/// Why money must not go to a borrower now; null if it may. Days can pass between the order and the sending, so each
/// step asks.
/// </summary>
internal sealed class PayoutObstacles(
    GrowrNode node, PayoutTargets targets, Approvals approvals, LoanLookup lookup, LateTopUps topUps,
    Guarantors guarantors)
{
    /// <summary>The borrower must still have what the loan was approved for, and the phone it is to go to.</summary>
    public async Task<Refusal?> OfLoanAsync(LoanView loan) =>
        await OfBorrowerAsync(loan) ?? await OfGuaranteesAsync(loan) ?? (loan.ResultId is { } result
            ? await node.Presentations.LostSince(PresentationGateway.IdOf(loan.OrganizationId, result), loan.Unproven)
            : null);

    /// <summary>What is the borrower's own goes back whatever has become of their credentials.</summary>
    public async Task<Refusal?> OfPaymentAsync(
        PaymentView payment, LoanView loan) => payment.Facts switch
        {
            { Direction: PaymentDirection.Repayment } => null,
            _ when await LaterHostHold.OfAsync(node.Get<AccountsStore>(), loan.OrganizationId) is { } held => held,
            _ when !await approvals.CountsAsync(payment.Facts.By) => ApprovalRule.OrdererIsGone,
            { Direction: PaymentDirection.Disbursement } when await OfReentryAsync(payment, loan) is { } twice => twice,
            { Direction: PaymentDirection.Disbursement } =>
                await OfLoanAsync(loan) ?? await OfLatenessAsync(loan.OrganizationId, payment.Facts)
                    ?? await OfSettlementAsync(loan.OrganizationId, payment.Facts),
            _ when loan.PayoutUnderWay == payment.Key && await OfReturnAsync(payment.Facts, loan) is { } gone => gone,
            { Rail: PaymentRail.Cash } or { Guarantee: not null } => null,
            _ => await OfBorrowerAsync(loan),
        };

    /// <summary>
    /// The borrower has the money of a wrongly entered payout, unless the new order denies it. A reference that counts
    /// for another loan proves nothing, because it may be the only thing that was mistyped.
    /// </summary>
    private async Task<Refusal?> OfReentryAsync(PaymentView payout, LoanView loan)
    {
        var tenant = loan.OrganizationId;
        if (loan.MisenteredPayout is not { PaymentKey: var key })
            return null;
        var wrong = (await node.Payments.Find(tenant, key))!;
        var dayOf = await node.Dates.DaysOfAsync(node.FindOrganization(tenant)!);
        // What the node has sent did go to this borrower, and an order for an earlier day records money that has left.
        if (wrong.Method == ConfirmationMethod.Provider || payout.Facts.On < dayOf(payout.AddedAt))
            return new(Codes.IllegalState, "The borrower already has this money. Only confirm the payout.");
        return payout.Facts.WasNeverPaid ? null : new(Codes.IllegalState, "The borrower may already have this money. "
            + "If so, only confirm the payout. If not, stop it, and order it again as never paid.");
    }

    /// <summary>A payment may have bounced since the order, or a guarantor may have paid.</summary>
    private async Task<Refusal?> OfReturnAsync(PaymentFacts facts, LoanView loan)
    {
        if (facts is { Guarantee: null, Direction: not PaymentDirection.CashBack }
            && await guarantors.ClaimsFaultAsync(loan) is { } claimed)
            return claimed;
        var most = facts switch
        {
            { Guarantee: { } number } => (await guarantors.OfAsync(loan, number)).Figures.Refund,
            { Direction: PaymentDirection.CashBack } => loan.CashBackDue,
            { Direction: PaymentDirection.DepositReturn } => loan.RiskDeposit,
            _ => loan.OwnCredit(),
        };
        return facts.Amount > most
            ? new(Codes.IllegalState, $"Only {most} can be paid back now. If the money has not left yet, stop this "
                + $"payment.")
            : null;
    }

    private async Task<Refusal?> OfLatenessAsync(TenantId tenant, PaymentFacts payout) => payout.Settles is { } kept
        ? await topUps.ObstacleAsync(tenant, payout.ProjectKey, kept.LoanKey, await node.TodayAsync(tenant))
        : null;

    private async Task<Refusal?> OfSettlementAsync(TenantId tenant, PaymentFacts payout) => payout.Settles is { } kept
        && (await node.Lending.PayoffOn(tenant, kept.LoanKey, await node.TodayAsync(tenant)) is not { } owed
            || Settlement.AmountOf(owed.Payoff, payout.Rail) != kept.Amount)
            ? new Refusal(Codes.IllegalState, "The payoff of the earlier loan has changed. If the money has not left "
                + "yet, stop this payout and order it again.")
            : null;

    private async Task<Refusal?> OfGuaranteesAsync(LoanView loan) =>
        await lookup.BorrowerOfAsync(loan.OrganizationId, loan) is { } borrower
        && await guarantors.DebtAsync(loan.OrganizationId, borrower.Id) is not null
            ? new Refusal(Codes.IllegalState,
                "The borrower owes money to a guarantor, or as one. No loan is paid out until that is paid.")
            : await guarantors.LapseAsync(loan) ?? await OfCoverAsync(loan);

    private async Task<Refusal?> OfCoverAsync(LoanView loan) =>
        loan.Security is not null && await guarantors.OfAsync(loan.OrganizationId, loan.Key) is { } security
            ? Pledging.PayoutFault(security.Guarantees.Select(guarantee => guarantee.Untold)) ?? security.Shortfall
            : null;

    private async Task<Refusal?> OfBorrowerAsync(LoanView loan) =>
        await lookup.BorrowerOfAsync(loan.OrganizationId, loan) is { Status: UserStatus.Blocked }
            ? new Refusal(Codes.IllegalState, "The borrower is blocked, so no money is sent to them. Unblock the "
                + "borrower first, if that is safe.")
            : await targets.GivenUpAsync(loan.OrganizationId, loan);
}
