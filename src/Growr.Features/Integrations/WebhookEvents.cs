using System.Collections.Frozen;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Payments;
using static Growr.Actors.Lending.LoanEvents;
using static Growr.Actors.Payments.PaymentEvents;

namespace Growr.Features.Integrations;

/// <summary>A kind of change that a webhook can hear of.</summary>
[JsonConverter(typeof(CodeEnumConverter<WebhookTopic>))]
internal enum WebhookTopic
{
    /// <summary>An application has passed its checks, or was declined by them.</summary>
    Applications,

    /// <summary>What changes a loan, from its approval to its end, except votes, guarantees and collateral.</summary>
    Loans,

    /// <summary>A payment to or from a borrower was entered, confirmed, ended or taken back.</summary>
    Payments,

    /// <summary>An investment of a fund has a new warning.</summary>
    Warnings,

    /// <summary>For a fund: one of its investments on another node has changed.</summary>
    Investments,
}

/// <summary>Which events become messages, and what those contain: keys and amounts, never a person.</summary>
internal static class WebhookEvents
{
    public const string TestType = "webhook.test";

    public static bool IsForFunds(this WebhookTopic topic) =>
        topic is WebhookTopic.Investments or WebhookTopic.Warnings;

    /// <summary>Steps of a process that may still come to nothing are not here.</summary>
    public static FrozenDictionary<Type, (WebhookTopic Topic, string Type)> Kinds { get; } =
        new Dictionary<Type, (WebhookTopic, string)>
        {
            [typeof(LoanApplied)] = (WebhookTopic.Applications, "application.accepted"),
            [typeof(ApplicationDeclined)] = (WebhookTopic.Applications, "application.declined"),
            [typeof(LoanImported)] = (WebhookTopic.Loans, "loan.imported"),
            [typeof(ImportTakenBack)] = (WebhookTopic.Loans, "loan.import_taken_back"),
            [typeof(LoanApproved)] = (WebhookTopic.Loans, "loan.approved"),
            [typeof(LoanSigned)] = (WebhookTopic.Loans, "loan.signed"),
            [typeof(AgreementRenewed)] = (WebhookTopic.Loans, "loan.agreement_renewed"),
            [typeof(LoanCancelled)] = (WebhookTopic.Loans, "loan.cancelled"),
            [typeof(LoanDisbursed)] = (WebhookTopic.Loans, "loan.disbursed"),
            [typeof(DisbursementReversed)] = (WebhookTopic.Loans, "loan.disbursement_reversed"),
            [typeof(ServiceProvided)] = (WebhookTopic.Loans, "loan.service_provided"),
            [typeof(RepaymentRegistered)] = (WebhookTopic.Loans, "loan.repayment_counted"),
            [typeof(RecoveryReceived)] = (WebhookTopic.Loans, "loan.recovery_counted"),
            [typeof(RepaymentReversed)] = (WebhookTopic.Loans, "loan.repayment_reversed"),
            [typeof(LoanRepaid)] = (WebhookTopic.Loans, "loan.repaid"),
            [typeof(CashBackRecounted)] = (WebhookTopic.Loans, "loan.recounted"),
            [typeof(LoanRecounted)] = (WebhookTopic.Loans, "loan.recounted"),
            [typeof(LoanReopened)] = (WebhookTopic.Loans, "loan.reopened"),
            [typeof(MoneyReturned)] = (WebhookTopic.Loans, "loan.money_returned"),
            [typeof(ReturnReversed)] = (WebhookTopic.Loans, "loan.return_reversed"),
            [typeof(LoanAged)] = (WebhookTopic.Loans, "loan.aged"),
            [typeof(RestWaived)] = (WebhookTopic.Loans, "loan.rest_waived"),
            [typeof(ChargeWaived)] = (WebhookTopic.Loans, "loan.charge_waived"),
            [typeof(WaiverUndone)] = (WebhookTopic.Loans, "loan.waiver_undone"),
            [typeof(BounceFeeCharged)] = (WebhookTopic.Loans, "loan.fee_charged"),
            [typeof(BounceFeeRemoved)] = (WebhookTopic.Loans, "loan.recounted"),
            [typeof(DueDateMoved)] = (WebhookTopic.Loans, "loan.due_date_moved"),
            [typeof(MeetingNoted)] = (WebhookTopic.Loans, "loan.recounted"),
            [typeof(MeetingStatusSet)] = (WebhookTopic.Loans, "loan.recounted"),
            [typeof(RefinancingCorrected)] = (WebhookTopic.Loans, "loan.recounted"),
            [typeof(ArrearsCapitalised)] = (WebhookTopic.Loans, "loan.recounted"),
            [typeof(DelinquencyPaused)] = (WebhookTopic.Loans, "loan.paused"),
            [typeof(LoanDefaulted)] = (WebhookTopic.Loans, "loan.defaulted"),
            [typeof(LoanCured)] = (WebhookTopic.Loans, "loan.cured"),
            [typeof(LoanRescheduled)] = (WebhookTopic.Loans, "loan.rescheduled"),
            [typeof(PlanUndone)] = (WebhookTopic.Loans, "loan.plan_undone"),
            [typeof(PauseUndone)] = (WebhookTopic.Loans, "loan.pause_undone"),
            [typeof(LoanWrittenOff)] = (WebhookTopic.Loans, "loan.written_off"),
            [typeof(WriteOffUndone)] = (WebhookTopic.Loans, "loan.write_off_undone"),
            [typeof(PaymentAdded)] = (WebhookTopic.Payments, "payment.added"),
            [typeof(PaymentConfirmed)] = (WebhookTopic.Payments, "payment.confirmed"),
            [typeof(PaymentRefused)] = (WebhookTopic.Payments, "payment.failed"),
            [typeof(PaymentFailed)] = (WebhookTopic.Payments, "payment.failed"),
            [typeof(PaymentExpired)] = (WebhookTopic.Payments, "payment.expired"),
            [typeof(PaymentReallocated)] = (WebhookTopic.Payments, "payment.reallocated"),
            [typeof(PaymentReversed)] = (WebhookTopic.Payments, "payment.reversed"),
            [typeof(WarningRaised)] = (WebhookTopic.Warnings, "investment.warning"),
            [typeof(RemoteIntentEvents.StepOpened)] = (WebhookTopic.Investments, "investment.step_taken"),
            [typeof(RemoteIntentEvents.StepEnded)] = (WebhookTopic.Investments, "investment.step_ended"),
            [typeof(RemoteIntentEvents.StatementHeard)] = (WebhookTopic.Investments, "investment.statement_heard"),
            [typeof(RemoteIntentEvents.LineWritten)] = (WebhookTopic.Investments, "investment.line_written"),
        }.ToFrozenDictionary();

    /// <param name="stored">One of <see cref="Kinds"/>.</param>
    /// <param name="payment">For the event of a payment.</param>
    public static JsonObject DataOf(StoredEvent stored, PaymentFacts? payment) =>
        stored.Event is WarningRaised { Warning: var (code, about) }
            ? new() { ["remoteIntentId"] = stored.Entity.Key, ["warning"] = code, ["about"] = about }
        : stored.Event is IRemoteIntentEvent
            ? new() { ["remoteIntentId"] = stored.Entity.Key, ["version"] = stored.Seq }
        : payment is null ? new() { ["loanKey"] = stored.Entity.Key, ["version"] = stored.Seq }
        : new()
        {
            ["loanKey"] = payment.LoanKey.Value,
            ["paymentKey"] = stored.Entity.Key,
            ["direction"] = JsonSerializer.SerializeToNode(payment.Direction),
            ["amount"] = new JsonObject
            {
                ["amount"] = payment.Amount.ToDecimalString(),
                ["currency"] = payment.Amount.Currency.Code,
            },
            ["version"] = stored.Seq,
        };

    /// <summary>In the form that Standard Webhooks 1.0.0 recommends.</summary>
    public static string BodyOf(string type, DateTimeOffset at, TenantId tenant, bool isSandbox, JsonObject data)
    {
        (data["organizationId"], data["isSandbox"]) = (tenant.Value, isSandbox);
        return new JsonObject { ["type"] = type, ["timestamp"] = at.UtcDateTime, ["data"] = data }.ToJsonString();
    }
}
