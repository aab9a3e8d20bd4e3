using Growr.Actors.Lending;
using Growr.Actors.Rails;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Documents;
using Growr.Features.Loans;
using Growr.Features.Texts;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Features.Notifications;

/// <summary>What a borrower is told of their loan: for an event, or as a reminder.</summary>
internal sealed class BorrowerNews(
    GrowrNode node, Outbox outbox, LoanLookup lookup, IPaybills paybills, DeliverySettings delivery,
    TopUpQuotes topUps, Guarantors guarantors, BorrowerTexts numbers)
{
    public static bool IsTold(IDomainEvent happened) => happened is ApplicationDeclined or LoanApproved
        or LoanCancelled { Cause: CancelCause.Declined or CancelCause.Expired }
        or LoanDisbursed or DisbursementReversed { EnteredWrongly: false } or RepaymentRegistered or RecoveryReceived
        or AgreementRenewed or PlanOffered or LoanRescheduled or ChargeWaived or WaiverUndone
        or LoanRecounted { Lowered.IsPositive: true }
        or PlanUndone or PauseUndone or BounceFeeCharged or BounceFeeRemoved
        or GuaranteeEvents.GuaranteeSigned { Plan.Proposal: not null } or GuaranteeEvents.GuaranteeConfirmed
        or RepaymentReversed or LoanRepaid or ExpectedEvents.Announced { Facts.WantsPrompt: false };

    /// <summary>False for what the office or a provider does at an hour of its own.</summary>
    public static bool IsAwaited(IDomainEvent happened) => happened is not (LoanCancelled or RepaymentReversed
        or AgreementRenewed or PlanOffered or LoanRescheduled or ChargeWaived or WaiverUndone or LoanRecounted
        or PlanUndone or PauseUndone or BounceFeeCharged or BounceFeeRemoved or DisbursementReversed);

    /// <returns>With what tells the message apart; null if nobody is to be told, or it is no longer true.</returns>
    public async Task<(User To, string Text, string Id)?> OfAsync(StoredEvent stored)
    {
        var tenant = stored.Entity.Tenant;
        var key = stored.Event is ExpectedEvents.Announced code ? code.Facts.LoanKey : new(stored.Entity.Key);
        var loan = await node.Lending.Find(tenant, key, await node.Dates.OfAsync(tenant));
        var subject = loan?.UserDid ?? (await node.Lending.FindApplication(stored.Entity))?.Application.SubjectDid;
        var person = stored.Event is ExpectedEvents.Announced { Facts.Guarantee: { } payer }
            ? await guarantors.PersonAsync(loan!, payer)
            : subject is null ? null : await lookup.BorrowerOfAsync(tenant, subject);
        if (person is not { Phone: not null } to || stored.IsOutdated(node))
            return null;
        var (texts, from) = (PhoneTexts.Of(to.Locale), outbox.NameOf(tenant));
        var topUp = stored.Event is LoanApproved or LoanDisbursed ? await topUps.OfAsync(loan!) : null;
        var number = loan is null ? null : Gsm.Plain(await numbers.NumberAsync(loan), NumberMax);
        var text = stored.Event switch
        {
            ApplicationDeclined declined when GuarantorTexts.ReasonOf(declined.Refusal) is { } debt =>
                Say("sms.declined", [("reason", texts.Say(debt))], Dial("add.pay")),
            ApplicationDeclined declined => Say(
                "sms.declined", [("reason", texts.Reason(declined.Refusal.Code))], Dial("add.record")),
            LoanCancelled { Cause: CancelCause.Declined } =>
                Say("sms.declined", [("reason", texts.Say("reason.office"))]),
            // With days to decide, the borrower cannot tell when to stop waiting.
            LoanCancelled when loan is { DecideUntil: not null } =>
                Say("sms.declined", [("reason", texts.Say("reason.expired"))]),
            DisbursementReversed when loan is { Disbursement: null } => Say("sms.payout.reversed", []),
            LoanApproved when loan is { Status: LoanStatus.Approved, Signature: null, Asked: { } asked }
                && asked.Amount != loan.ContractAmount => Say(topUp is null ? "sms.offer" : "sms.offer.topup",
                    [.. TermsOf(QuoteOf(loan), topUp), ("asked", asked.Amount), ("offer", loan.ContractAmount)],
                    Dial("add.sign") ?? "add.sign.plain"),
            LoanApproved when loan is { Status: LoanStatus.Approved, Signature: null } && topUp is not null =>
                Say("sms.approved.topup", TermsOf(QuoteOf(loan), topUp), Dial("add.sign") ?? "add.sign.plain"),
            LoanApproved when loan is { Status: LoanStatus.Approved, Signature: null } => Say("sms.approved",
                TermsOf(loan), Dial("add.sign") ?? "add.sign.plain"),
            AgreementRenewed when loan is { Status: LoanStatus.Approved, Signature: null } =>
                Say("sms.renewed", TermsOf(loan), Dial("add.sign") ?? "add.sign.plain"),
            PlanOffered or IGuaranteeEvent when loan is { PlanOffer: { AwaitsGuarantors: false } offer } =>
                Say("sms.plan.offer", TermsOf(loan, offer), Dial("add.sign") ?? "add.sign.plain"),
            LoanRescheduled when loan is { NextDue: { } coming } =>
                Say("sms.plan", [("bal", loan.OutstandingAmount), ("next", coming.Amount), ("due", coming.On)]),
            PlanUndone or PauseUndone when loan is { NextDue: { } coming } =>
                Say(stored.Event is PlanUndone ? "sms.plan.undone" : "sms.pause.undone",
                    [("bal", loan.OutstandingAmount), ("next", coming.Amount), ("due", coming.On)]),
            ChargeWaived less => Say("sms.lowered", [("inst", less.Amount), ("bal", loan!.OutstandingAmount)]),
            WaiverUndone back => Say("sms.waiver.undone", [("inst", back.Amount), ("bal", loan!.OutstandingAmount)]),
            BounceFeeCharged fee when loan is { NextDue: { } coming } =>
                Say("sms.bounce.fee", [("fee", fee.Amount), ("next", coming.Amount)]),
            BounceFeeRemoved fee => Say("sms.lowered", [("inst", fee.Amount), ("bal", loan!.OutstandingAmount)]),
            LoanRecounted less => Say("sms.lowered", [("inst", less.Lowered), ("bal", loan!.OutstandingAmount)]),
            LoanDisbursed when loan is { NextDue: { } first } && topUp is not null =>
                Say("sms.paidout.topup", [.. SplitOf(topUp), ("inst", first.Amount), ("due", first.On)]),
            LoanDisbursed paid when loan is { NextDue: { } first } => Say("sms.paidout",
                [("amt", paid.Amount), ("inst", first.Amount), ("due", first.On), ("total", paid.CommitmentAmount)]),
            RepaymentRegistered { Guarantee: not null } paid => Backed(paid.Amount - paid.Allocation.Credited),
            RecoveryReceived { Guarantee: not null } paid => Backed(paid.Amount - paid.Allocation.Credited),
            RepaymentReversed { Guarantee: not null } back =>
                Say("sms.unbacked", [("inst", back.Amount), ("bal", loan!.OutstandingAmount)]),
            LoanRepaid when loan!.OutstandingAmount.IsPositive => null,
            LoanRepaid when loan!.OwedToGuarantors().IsPositive =>
                Say("sms.repaid.backed", [("bal", loan.OwedToGuarantors())]),
            RepaymentRegistered paid => await ReceiptAsync(paid.PaymentKey, paid.Amount, paid.OutstandingAfter),
            RecoveryReceived paid => await ReceiptAsync(paid.PaymentKey, paid.Amount, paid.OutstandingAfter),
            RepaymentReversed back => Say("sms.reversed", [("inst", back.Amount), ("bal", loan!.OutstandingAmount)]),
            LoanRepaid repaid when loan is { PremiumRefund: not null } && loan.OwnCredit().IsPositive =>
                Say("sms.repaid.premium", [("inst", loan.OwnCredit() + repaid.CashBack)]),
            LoanRepaid repaid =>
                Say(repaid.CashBack.IsPositive ? "sms.repaid.cashback" : "sms.repaid", [("inst", repaid.CashBack)]),
            ExpectedEvents.Announced e
                when await paybills.PaybillAsync(tenant, e.Facts.Provider) is { } paybill => Say("sms.mm.code",
                [
                    ("inst", e.Facts.Amount), ("paybill", paybill), ("code", stored.Entity.Key),
                    ("due", (await node.Dates.DaysOfAsync(node.FindOrganization(tenant)!))(e.Until)),
                ]),
            _ => null,
        };
        return text is null ? null : (to, text, await IdAsync(stored, loan));

        string Say(string id, (string, object?)[] values, string? added = null) =>
            texts.Message(id, from, [.. values, ("loan", number)], added);

        string? Dial(string added) => from.DialCode is null ? null : added;

        // A guarantor's money that returns a refund, or is too much, pays nothing for the borrower.
        string? Backed(Money amount) => amount.IsPositive ? Say("sms.backed", [("inst", amount)]) : null;

        async Task<string> ReceiptAsync(PaymentKey payment, Money amount, Money rest)
        {
            var proof = (await node.Payments.Find(tenant, payment))?.Proof ?? Registers.ShortNumber.Of(payment.Value);
            var next = rest.IsPositive ? loan!.NextDue : null;
            return Say(next is null ? "sms.receipt.last" : "sms.receipt",
            [
                ("inst", amount), ("bal", rest + loan!.OwedToGuarantors()), ("next", next?.Amount), ("due", next?.On),
                ("ref", Gsm.Plain(proof, 12)),
            ]);
        }
    }

    /// <returns>Null if there is nothing to remind of, or the borrower wants no reminders.</returns>
    public async Task<(User To, string Text)?> ReminderAsync(TenantId tenant, ReminderText reminder)
    {
        var (key, remindedOn, today, lateSince) = reminder;
        if (await node.Lending.Find(tenant, key, today) is not { } loan
            || Reminders.Of(loan, remindedOn, today, lateSince) is not var (id, due, amount)
            || await lookup.BorrowerOfAsync(tenant, loan) is not { Phone: not null, WantsReminders: true } to)
            return null;
        var from = outbox.NameOf(tenant);
        return (to, PhoneTexts.Of(to.Locale).Message(
            id, from,
            [("inst", amount), ("due", due), ("bal", loan.OutstandingAmount), .. delivery.Sms?.ReplyWords ?? []],
            delivery.Sms?.ReplySecret is null ? null : "add.stop",
            from.DialCode is null ? null : "add.pay"));
    }

    /// <summary>What a loan that was approved costs, as its agreement says.</summary>
    public static (string, object?)[] TermsOf(LoanView loan) => TermsOf(QuoteOf(loan));

    /// <inheritdoc cref="TermsOf(LoanView)"/>
    public static LoanQuote QuoteOf(LoanView loan) =>
        LoanQuote.Of(loan.ProjectKey, LoanAgreement.ContractOf(loan), LoanAgreement.TableDayOf(loan));

    /// <summary>What a new plan asks for, beside what the present one does. Its instalment is the largest.</summary>
    public static (string, object?)[] TermsOf(LoanView loan, PlanOffer offer) =>
    [
        ("n", offer.Schedule.Count(line => line.Total().IsPositive)),
        ("inst", offer.Schedule.Select(line => line.Total()).Aggregate(Money.Max)),
        ("total", offer.OutstandingAmount), ("bal", loan.OutstandingAmount),
    ];

    /// <inheritdoc cref="TermsOf(LoanView)"/>
    public static (string, object?)[] TermsOf(LoanQuote quote, TopUp? topUp = null) =>
    [
        .. topUp is null ? [("amt", quote.Payout)] : SplitOf(topUp),
        ("n", quote.Schedule.Length), ("inst", quote.Instalment), ("total", quote.Total),
        ("apr", quote.YearlyRateWithoutCashBack), ("due", quote.Schedule.First(row => row.Total.IsPositive).Due),
    ];

    public static (string, object?)[] SplitOf(TopUp topUp) =>
        [("amt", topUp.Rest), ("bal", topUp.Payoff), ("earlier", Gsm.Plain(topUp.EarlierNumber, NumberMax))];

    // News of money is known by its receipt, so that it has the same ID when it is booked again after a restore. Other
    // news is known by its event, with the time: after a restore another event may get the same number.
    private async Task<string> IdAsync(StoredEvent stored, LoanView? loan)
    {
        var payment = stored.Event switch
        {
            LoanDisbursed paid => paid.PaymentKey,
            RepaymentRegistered paid => paid.PaymentKey,
            RecoveryReceived paid => paid.PaymentKey,
            LoanRepaid => loan!.Payments.LastOrDefault(one => !one.IsReversed)?.PaymentKey,
            _ => null,
        };
        return payment is { } key && await ProofAsync(key) is { } proof && !await IsCorrectionAsync(proof)
            ? $"{stored.Entity}:{stored.Event.GetType().Name}:{proof}"
            : $"{stored.Entity}:{stored.Seq}:{stored.Event.Meta.At.UtcTicks}";

        async Task<string?> ProofAsync(PaymentKey of) =>
            (await node.Payments.Find(stored.Entity.Tenant, of))?.Proof;

        // After "taken back" the borrower has to hear that the same money counts again.
        async Task<bool> IsCorrectionAsync(string receipt) => (await Task.WhenAll(
            loan!.Payments.Where(one => one.IsReversed).Select(one => ProofAsync(one.PaymentKey)))).Contains(receipt);
    }

    // An imported loan keeps its number, which can be of any length.
    private const int NumberMax = 16;
}
