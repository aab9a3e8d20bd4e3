using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;

namespace Growr.Actors.Accounting;

/// <summary>
/// What one loan has put on each account since its payout, but for the money itself and its <see cref="Valuation"/>.
/// </summary>
internal static class LoanBalances
{
    /// <returns>Always the same accounts in the same order; none before the payout.</returns>
    public static PostingLine[] Of(Loan loan, DateOnly on)
    {
        if (loan.Account is not { Zero: var none } account)
            return [];
        var (principal, interest, fees, penalties, recovered, recoveredPrincipal) =
            (none, none, none, none, none, none);
        foreach (var (payment, allocation) in account.Allocations)
            foreach (var line in allocation.Lines)
                if (account.IsStopped && loan.Receipts[payment].Payment.IsRecovery)
                    (recovered, recoveredPrincipal) = (recovered + line.Total, recoveredPrincipal + line.Principal);
                else
                    (principal, interest, fees, penalties) = (
                        principal + line.Principal, interest + line.Interest, fees + line.Fee,
                        penalties + line.Penalty);
        var lent = account.Contract.Opening?.Principal ?? account.Contract.Principal;
        var owed = account.PrincipalOn(on) + recoveredPrincipal;
        // Interest that became principal is owed like what was lent; a rest that was waived is not owed any more.
        var grown = owed + principal + account.WaivedPrincipal - lent;
        var (waivedInterest, waivedPenalties) =
            (Waived(account, WaivedCharge.Interest), Waived(account, WaivedCharge.Penalty));

        // The valuation suspends capitalised arrears as interest, also the penalties among them.
        var unpaidPenalties = account.Contract.Arrears?.PenaltyLeft(principal + account.WaivedPrincipal) ?? none;
        return
        [
            new(LedgerAccount.Losses,
                (account.IsStopped ? owed : none) + account.WaivedPrincipal - Money.Min(none, grown)),
            new(LedgerAccount.Loans, account.IsStopped ? none : owed),
            new(LedgerAccount.Opening, account.IsImported ? -lent : none),
            new(LedgerAccount.Interest, -interest - Money.Max(none, grown)),
            // What the project did not pay of the principal is the fee for paying out.
            new(LedgerAccount.Fees, (account.IsImported ? none : account.Contract.Outlay - lent) - fees),
            new(LedgerAccount.LoanTax, -account.ChargesOwed(ChargeKind.Tax)),
            new(LedgerAccount.Premiums, -account.ChargesOwed(ChargeKind.Insurance)),
            new(LedgerAccount.Penalties, -penalties),
            new(LedgerAccount.InterestWaived, waivedInterest), new(LedgerAccount.Interest, -waivedInterest),
            new(LedgerAccount.PenaltiesWaived, waivedPenalties), new(LedgerAccount.Penalties, -waivedPenalties),
            new(LedgerAccount.Penalties, unpaidPenalties), new(LedgerAccount.Interest, -unpaidPenalties),
            new(LedgerAccount.Recoveries, -recovered),
            new(LedgerAccount.Deposits, account.DepositReturned - account.Deposited),
            new(LedgerAccount.Credit, -account.SignedCredit),
            new(LedgerAccount.Unearned, UnearnedRefunds.Sum(account, refunds => refunds.Asked)),
            new(LedgerAccount.RefundsLost, UnearnedRefunds.Sum(account, refunds => refunds.Lost)),
            new(LedgerAccount.CashBack, loan.Returns.Values
                .Where(one => one is { Direction: PaymentDirection.CashBack, IsReversed: false })
                .Aggregate(-account.CashBackOwed, (sum, one) => sum + one.Amount)),
        ];
    }

    public static IEnumerable<PostingLine> Change(PostingLine[] before, PostingLine[] after) =>
        (after is [] ? before.Select(line => line with { Amount = -line.Amount })
            : before is [] ? after
            : after.Zip(before, (now, then) => now with { Amount = now.Amount - then.Amount }))
        .Where(line => !line.Amount.IsZero);

    /// <summary>Waivers of release 1.2.0 have no posting, because their months may be closed.</summary>
    private static Money Waived(LoanAccount account, WaivedCharge charge) => account.Waivers
        .Where(one => one.Charge == charge && account.Facts.Exists(
            fact => fact is AccountFact.Waived { IsOfUnpaidOnly: false } waived && waived.Number == one.Number))
        .Aggregate(account.Zero, (sum, one) => sum + one.Applied);
}
