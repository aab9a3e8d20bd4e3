using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>
/// The fee that an agreement names for a repayment that bounces. It is a late charge of the oldest unpaid instalment,
/// so the caps and waivers of penalties apply. It goes when that money counts again from its own day.
/// </summary>
public static class BounceFees
{
    internal static Refusal? Fault(Loan loan, PaymentKey payment, DateOnly on)
    {
        if (loan.Status is not (LoanStatus.Disbursed or LoanStatus.Defaulted))
            return Refuse(Codes.IllegalState, "Only a running loan can be charged a fee.");
        if (loan.Contract is not { Opening: null, Terms.Penalty.BounceFee.IsPositive: true })
            return Refuse(Codes.IllegalState, "This loan's agreement names no fee for a bounced payment.");
        if (loan.Receipts.GetValueOrDefault(payment)?.Payment is not { } bounced)
            return NotBounced;
        if (FaultOf(bounced, [.. Payments(loan)]) is { } fault)
            return fault;
        return AmountOn(loan.Account!, on).IsPositive
            ? null
            : Refuse(Codes.LimitExceeded, "The charges of this loan have reached the limit of its agreement.");
    }

    /// <summary>Why one of a loan's payments cannot be charged for; null if it can.</summary>
    public static Refusal? FaultOf(LoanPayment payment, IReadOnlyList<LoanPayment> all)
    {
        if (payment.Guarantee is not null)
            return Refuse(Codes.Validation, "The borrower is not charged for a guarantor's payment.");
        var entries = all.Where(other => IsSameMoney(payment, other.Amount, other.On)).ToList();
        if (entries.Exists(entry => !entry.IsReversed))
            return NotBounced;
        return entries.Exists(entry => entry.BounceFee is not null)
            ? Refuse(Codes.Duplicate, "The fee for this payment was already charged.") with { Field = "payment" }
            : null;
    }

    public static Refusal NotBounced =>
        Refuse(Codes.Validation, "This is not a repayment of this loan that has bounced.") with { Field = "payment" };

    internal static BounceFeeCharged Charge(
        Loan loan, PaymentKey bounced, ActorId by, string reason, DateOnly on, EventMeta meta)
    {
        var fee = new AccountFact.Charged(on, bounced, AmountOn(loan.Account!, on));
        return new(meta, loan.Key, by, on, bounced, fee.Amount, reason, loan.Account!.Add(fee).Outstanding);
    }

    /// <summary>
    /// Releases before 2.0.0 lost an approved fee with a payout that was entered again. It comes back on a later day,
    /// because on its own it would make instalments late that the borrower has paid as they were asked.
    /// </summary>
    internal static BounceFeeCharged? Lost(Loan loan, DateOnly? on = null) => loan.ApprovedFees.Find(fee =>
        fee.On >= loan.Account?.DisbursedOn && Fault(loan, fee.Bounced, on ?? loan.Account.AsOf) is null);

    /// <returns>Null unless the repayment is one that had bounced, and was charged for.</returns>
    internal static BounceFeeRemoved? RemovedBy(Loan loan, RegisterRepayment paid, EventMeta meta) =>
        loan.Account?.Facts.OfType<AccountFact.Charged>()
            .FirstOrDefault(fee => IsSameMoney(loan.Receipts[fee.Payment].Payment, paid.Amount, paid.On)) is { } charged
            ? new(meta, loan.Key, charged.On, charged.Payment, charged.Amount,
                loan.Account.WithoutFee(charged.Payment).Outstanding)
            : null;

    internal static Loan Charged(Loan loan, BounceFeeCharged fee) => Noted(loan, fee.Bounced, fee.Amount) with
    {
        ApprovedFees = loan.ApprovedFees.Add(fee),
        Proposal = loan.Proposal?.Correction?.Payment == fee.Bounced ? null : loan.Proposal,
    };

    internal static Loan Removed(Loan loan, PaymentKey bounced) =>
        Noted(loan, bounced, null) with { ApprovedFees = loan.ApprovedFees.RemoveAll(fee => fee.Bounced == bounced) };

    /// <summary>The accounts lack a payment that dates from before the corrected payout, but keep its fee.</summary>
    internal static Loan Noted(Loan loan, PaymentKey payment, Money? fee)
    {
        if (loan.IsReordered && !loan.Receipts.ContainsKey(payment))
            return loan;
        var receipt = loan.Receipts[payment];
        var noted = receipt with { Payment = receipt.Payment with { BounceFee = fee } };
        return loan with { Receipts = loan.Receipts.SetItem(payment, noted) };
    }

    internal static LoanAccount Apply(LoanAccount account, AccountFact.Charged fee)
    {
        if (OwingOf(account) is not { } row)
            return account;
        var charged = row with { Penalty = row.Penalty + Money.Min(fee.Amount, LateCharges.Room(account)) };
        return account with { Instalments = account.Instalments.Replace(row, charged) };
    }

    private static Money AmountOn(LoanAccount account, DateOnly on) => OwingOf(account) is null
        ? account.Zero
        : Money.Min(account.Contract.Terms.Penalty.BounceFee!.Value, LateCharges.Room(account.AdvanceTo(on)));

    // An instalment that counts as paid would become late again by the fee.
    private static Instalment? OwingOf(LoanAccount account) => account.IsStopped
        ? null
        : account.Instalments.FirstOrDefault(row => !row.IsSettled && row.PaidOn is null);

    private static IEnumerable<LoanPayment> Payments(Loan loan) => loan.Receipts.Values.Select(paid => paid.Payment);

    private static bool IsSameMoney(LoanPayment bounced, Money amount, DateOnly on) =>
        (bounced.Amount, bounced.On) == (amount, on);
}
