using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Payments.PaymentCommands;
using static Growr.Actors.Payments.PaymentEvents;

namespace Growr.Actors.Payments;

/// <summary>Rules for what makes a waiting payment count: the borrower's code, or a proof.</summary>
internal static class PaymentConfirmation
{
    public static Decision<IPaymentEvent> ByCode(Payment payment, PaymentFacts facts, ConfirmByCode confirm, EventMeta meta)
    {
        if (payment.Status == PaymentStatus.Expired)
            return Refuse(Codes.CodeExpired, "This code has expired. Ask for a new one.");
        var isBeingConfirmed = payment.Status == PaymentStatus.Pending && payment.ConfirmedBy is not null;
        if (payment.Status == PaymentStatus.Confirmed || isBeingConfirmed)
            return Refuse(Codes.CodeUsed, "This code has already been used.");
        if (payment.Status != PaymentStatus.Pending || payment.Stage != PaymentStage.Idle) return payment.IllegalIn("confirmed");
        if (payment.Code is not { } code)
            return Refuse(Codes.Validation, "This payment has no code. Confirm it with its reference at the bank or "
                + "provider (proof).");
        if (facts.NeedsChecker && confirm.By == facts.Author() && !confirm.IsAlone)
            return Refuse(Codes.Forbidden, "You entered this payment yourself. Another admin has to confirm it.");
        // The cash is on the float of who asked for the code: nobody else takes it for him.
        if (facts.Direction == PaymentDirection.Repayment && confirm.Method == ConfirmationMethod.AgentCode
            && !facts.NeedsChecker && confirm.By != facts.By && confirm.By != facts.Author())
            return Refuse(Codes.Forbidden, "Only the borrower or the agent who took the cash can enter this code.");
        if (meta.At >= code.ExpiresAt)
            return Accept<IPaymentEvent>(new PaymentExpired(meta, payment.Key, new Refusal(Codes.CodeExpired,
                "This code has expired. Ask for a new one.")));
        if (OneTimeCodes.IsSame(code.Hash, confirm.CodeHash))
            return Accept<IPaymentEvent>(Begun(facts, ValueDates.Of(payment, facts, confirm.On),
                new(meta, payment.Key, confirm.By, confirm.Method, Proof: null)
                {
                    IsFromOffice = confirm.IsFromOffice,
                }));
        var left = Payment.WrongCodesMax - payment.WrongCodes - 1;
        var refusal = new Refusal(Codes.CodeInvalid, left > 0 ? OneTimeCodes.WrongCode(left) : "Too many wrong codes "
            + "were entered, so this payment does not count. Ask for a new code.");
        return left > 0
            ? Accept<IPaymentEvent>(new CodeRejected(meta, payment.Key, refusal))
            : Accept<IPaymentEvent>(new PaymentExpired(meta, payment.Key, refusal));
    }

    public static Decision<IPaymentEvent> ByProof(Payment payment, PaymentFacts facts, ConfirmByProof confirm, EventMeta meta)
    {
        if (payment.Status != PaymentStatus.Pending || payment.Stage != PaymentStage.Idle) return payment.IllegalIn("confirmed");
        if (payment.Code is not null && !confirm.IsCashReceipt)
            return Refuse(Codes.Validation, "This payment is in cash. Confirm it with the borrower's code.");
        if ((facts.NeedsChecker || confirm.IsCashReceipt) && confirm.By == facts.Author() && !confirm.IsAlone)
            return Refuse(Codes.Forbidden, "You entered this payment yourself. Another admin has to confirm it.");
        if (ProofIds.FaultOf(confirm.Proof) is { } wrong) return wrong;
        if (facts.Proof is { } entered && !Reference.IsSame(entered, confirm.Proof))
            return Refuse(Codes.Validation, $"This payment was entered with the reference {entered}, "
                + $"not {confirm.Proof}. If the entry is wrong, end it with failPayment.")
                with { Field = "proof" };
        if (JointTransfer.TotalFault(confirm.TransferTotal, facts.Net()) is { } tooSmall) return tooSmall;
        if (confirm.ValueDate is { } named && ValueDates.Fault(payment, facts, confirm.On, named) is { } fault) return fault;
        return Accept<IPaymentEvent>(Begun(facts, ValueDates.Of(payment, facts, confirm.On, confirm.ValueDate),
            new(meta, payment.Key, confirm.By, confirm.Method, confirm.Proof)
            {
                TransferTotal = confirm.TransferTotal,
                BankAccount = confirm.BankAccount,
            }));
    }

    private static ConfirmationBegun Begun(PaymentFacts facts, DateOnly on, ConfirmationBegun begun) => on == facts.On ? begun : begun with { On = on };
}
