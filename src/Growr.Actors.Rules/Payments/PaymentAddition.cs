using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Payments.PaymentCommands;

namespace Growr.Actors.Payments;

/// <summary>Rules for making a payment, before the loan and the funds are asked.</summary>
internal static class PaymentAddition
{
    public static Decision<IPaymentEvent> Decide(Payment payment, IPaymentCommand command, EventMeta meta)
    {
        var (facts, codeHash, valueDate) = command switch
        {
            AddDisbursement add => (new PaymentFacts(PaymentDirection.Disbursement, add.LoanKey, add.ProjectKey, add.Rail, add.Amount, add.On,
                add.By, add.Target, null, add.NeedsChecker)
                { Settles = add.Settles, WasNeverPaid = add.WasNeverPaid, Charges = add.Charges },
                add.CodeHash, add.ValueDate ?? add.WrongEntryOn),
            AddReturn add => (new PaymentFacts(add.Direction, add.LoanKey, add.ProjectKey, add.Rail, add.Amount, add.On, add.By, add.Target,
                null, add.NeedsChecker), add.CodeHash, add.ValueDate),
            RequestPaymentCode request => (new PaymentFacts(PaymentDirection.Repayment, request.LoanKey, request.ProjectKey, request.Rail,
                request.Amount, request.On, request.By, null, null, request.IsDoubted), request.CodeHash,
                    request.ValueDate),
            AddRepayment add => (new PaymentFacts(PaymentDirection.Repayment, add.LoanKey, add.ProjectKey, add.Rail, add.Amount, add.On,
                add.By, null, add.Proof, NeedsChecker: add.IsDoubted || IsUnseen(add))
                { Token = add.Token, TransferTotal = add.ReportedTotal ?? add.TransferTotal },
                (string?)null, add.ValueDate),
            _ => throw new UnreachableException(command.GetType().Name),
        };
        if (payment.Facts is not null)
            return Refuse(Codes.Duplicate, $"There is already a payment with the key {payment.Id.Key}. Send a new "
                + $"key.");
        if (command is AddReturn { Direction: PaymentDirection.Disbursement or PaymentDirection.Repayment })
            return Invalid("direction", "Money goes back to the borrower as CASHBACK, DEPOSIT_RETURN or REFUND. "
                + "Choose one of them.");
        if (Fault(payment, facts, codeHash) is { } fault) return fault;
        if (command is RequestPaymentCode { Replaces: { } reversed })
            facts = facts with { By = reversed.Collector, Reentry = new(reversed.Key, command.By) };
        if (command is RequestPaymentCode { IsOfficeCash: true } or AddReturn { IsOfficeCash: true })
            facts = facts with { IsOfficeCash = true };
        facts = facts with
        {
            Guarantee = (command as AddReturn)?.Guarantee ?? (command as AddRepayment)?.Guarantee
                ?? (command as RequestPaymentCode)?.Guarantee,
            BankAccount = (command as AddRepayment)?.BankAccount,
        };
        var isNewCash = command is RequestPaymentCode { Replaces: null };
        if (valueDate is { } on && ValueDates.Fault(on, facts.On, isNewCash) is { } wrong) return wrong;
        var expiresAt = codeHash is null ? (DateTimeOffset?)null : meta.At + Payment.CodeLifetime;
        return Accept<IPaymentEvent>(new PaymentEvents.PaymentAdded(meta, payment.Key, facts with { On = valueDate ?? facts.On }, codeHash, expiresAt)
        {
            IsDated = valueDate is not null,
            AwaitsDate = command is AddRepayment { AwaitsDate: true } or RequestPaymentCode { AwaitsDate: true },
        });
    }

    /// <summary>The cash has changed hands and its sheet is checked, so it goes straight to its loan.</summary>
    public static Decision<IPaymentEvent> FromSheet(Payment payment, AddSheetPayment line, EventMeta meta)
    {
        var facts = new PaymentFacts(PaymentDirection.Repayment, line.LoanKey, line.ProjectKey, PaymentRail.Cash,
            line.Amount, line.On, line.By, Target: null, Proof: null, NeedsChecker: false);
        return Confirmed(payment, facts with { Guarantee = line.Guarantee }, ConfirmationMethod.Sheet, meta);
    }

    public static Decision<IPaymentEvent> Move(Payment payment, PaymentFacts facts, EventMeta meta)
    {
        if (payment.Facts is not null)
            return AlreadyDone<IPaymentEvent>();
        return facts.Amount.IsPositive
            ? Accept<IPaymentEvent>(
                new PaymentEvents.PaymentAdded(meta, payment.Key, facts, null, null) { IsDated = true })
            : Invalid("amount", $"{facts.Amount} cannot be paid. Give an amount above zero.");
    }

    /// <summary>A payment that another entity has checked, and may send again after a long time.</summary>
    public static Decision<IPaymentEvent> Confirmed(
        Payment payment, PaymentFacts facts, ConfirmationMethod method, EventMeta meta, TopUpLink? topUp = null)
    {
        if (payment.Facts is not null)
            return payment.Status == PaymentStatus.Failed
                ? payment.IllegalIn("confirmed")
                : AlreadyDone<IPaymentEvent>();
        return Accept<IPaymentEvent>(
            new PaymentEvents.PaymentAdded(meta, payment.Key, facts, null, null) { IsDated = true, TopUp = topUp },
            new PaymentEvents.ConfirmationBegun(meta, payment.Key, facts.By, method, Proof: null));
    }

    /// <summary>Banks and mobile-money providers send statements that show a wrong entry. What one person says of another
    /// network is checked by a second one.</summary>
    private static bool IsUnseen(AddRepayment add) =>
        add.By != ActorId.System && add.Rail is PaymentRail.Bitcoin or PaymentRail.Lightning or PaymentRail.Rootstock;

    private static Refusal? Fault(Payment payment, PaymentFacts facts, string? codeHash)
    {
        if (payment.Id.Key.Length > Payment.KeyLengthMax)
            return Invalid("paymentKey", $"The key has {payment.Id.Key.Length} characters. Give at "
                + $"most {Payment.KeyLengthMax}.");
        if (!facts.Amount.IsPositive)
            return Invalid("amount", $"{facts.Amount} cannot be paid. Give an amount above zero.");
        if (JointTransfer.TotalFault(facts.TransferTotal, facts.Amount) is { } tooSmall) return tooSmall;
        if (facts.Settles is { Amount: var kept } && (kept.Currency != facts.Amount.Currency || kept >= facts.Amount))
            return Refusal.Invalid("settles", $"A payout of {facts.Amount} cannot settle {kept} and leave money for "
                + $"the borrower. Reschedule the earlier loan instead.");
        if (!Calendar.IsBusinessDate(facts.On)) return Invalid("on", ValueDate.OutOfRange(facts.On));
        if (facts.Rail == PaymentRail.Cash && codeHash is null)
            return Invalid("code", "Cash needs the borrower's code. Ask for one with requestPaymentCode.");
        if (facts.Rail != PaymentRail.Cash && codeHash is not null)
            return Invalid("rail", $"Only cash is confirmed by a code. Enter a payment by {facts.Rail} with its "
                + $"reference (addRepayment).");
        if (codeHash is not null && codeHash.Length != OneTimeCodes.HashLength)
            return Invalid("code", $"The hash of the code must have {OneTimeCodes.HashLength} characters.");
        if (facts.Target?.Length > PayoutTo.TargetLengthMax)
            return Invalid("target", $"The place that the money goes to has {facts.Target.Length} characters. Give at "
                + $"most {PayoutTo.TargetLengthMax}.");
        var isFinal = facts.Direction == PaymentDirection.Repayment && codeHash is null;
        return isFinal || facts.Proof is not null ? ProofIds.FaultOf(facts.Proof) : null;
    }

    private static Refusal Invalid(string field, Phrase message) => new(Codes.Validation, message) { Field = field };
}
