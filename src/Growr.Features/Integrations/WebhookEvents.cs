using System.Collections.Frozen;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Payments;
using static Growr.Actors.Lending.LoanEvents;
using static Growr.Actors.Payments.PaymentEvents;
using static Growr.Features.Integrations.WebhookTopic;

namespace Growr.Features.Integrations;

/// <summary>A kind of change that a webhook can hear of.</summary>
[JsonConverter(typeof(CodeEnumConverter<WebhookTopic>))]
internal enum WebhookTopic
{
    /// <summary>An application has passed its checks, or was declined by them.</summary>
    Applications,

    /// <summary>Anything that changes a loan, from its approval to its end.</summary>
    Loans,

    /// <summary>A payment to or from a borrower was entered, confirmed, ended or taken back.</summary>
    Payments,
}

/// <summary>Which events become messages, and what those contain: keys and amounts, never a person.</summary>
internal static class WebhookEvents
{
    public const string TestType = "webhook.test";

    /// <summary>Steps of a process that may still come to nothing are not here.</summary>
    public static FrozenDictionary<Type, (WebhookTopic Topic, string Type)> Kinds { get; } =
        new Dictionary<Type, (WebhookTopic, string)>
        {
            [typeof(LoanApplied)] = (Applications, "application.accepted"),
            [typeof(ApplicationDeclined)] = (Applications, "application.declined"),
            [typeof(LoanImported)] = (Loans, "loan.imported"),
            [typeof(ImportTakenBack)] = (Loans, "loan.import_taken_back"),
            [typeof(LoanApproved)] = (Loans, "loan.approved"),
            [typeof(LoanSigned)] = (Loans, "loan.signed"),
            [typeof(AgreementRenewed)] = (Loans, "loan.agreement_renewed"),
            [typeof(LoanCancelled)] = (Loans, "loan.cancelled"),
            [typeof(LoanDisbursed)] = (Loans, "loan.disbursed"),
            [typeof(DisbursementReversed)] = (Loans, "loan.disbursement_reversed"),
            [typeof(ServiceProvided)] = (Loans, "loan.service_provided"),
            [typeof(RepaymentRegistered)] = (Loans, "loan.repayment_counted"),
            [typeof(RecoveryReceived)] = (Loans, "loan.recovery_counted"),
            [typeof(RepaymentReversed)] = (Loans, "loan.repayment_reversed"),
            [typeof(LoanRepaid)] = (Loans, "loan.repaid"),
            [typeof(CashBackRecounted)] = (Loans, "loan.recounted"),
            [typeof(LoanRecounted)] = (Loans, "loan.recounted"),
            [typeof(LoanReopened)] = (Loans, "loan.reopened"),
            [typeof(MoneyReturned)] = (Loans, "loan.money_returned"),
            [typeof(ReturnReversed)] = (Loans, "loan.return_reversed"),
            [typeof(LoanAged)] = (Loans, "loan.aged"),
            [typeof(RestWaived)] = (Loans, "loan.rest_waived"),
            [typeof(ChargeWaived)] = (Loans, "loan.charge_waived"),
            [typeof(DueDateMoved)] = (Loans, "loan.due_date_moved"),
            [typeof(DelinquencyPaused)] = (Loans, "loan.paused"),
            [typeof(LoanDefaulted)] = (Loans, "loan.defaulted"),
            [typeof(LoanCured)] = (Loans, "loan.cured"),
            [typeof(LoanRescheduled)] = (Loans, "loan.rescheduled"),
            [typeof(LoanWrittenOff)] = (Loans, "loan.written_off"),
            [typeof(WriteOffUndone)] = (Loans, "loan.write_off_undone"),
            [typeof(PaymentAdded)] = (Payments, "payment.added"),
            [typeof(PaymentConfirmed)] = (Payments, "payment.confirmed"),
            [typeof(PaymentRefused)] = (Payments, "payment.failed"),
            [typeof(PaymentFailed)] = (Payments, "payment.failed"),
            [typeof(PaymentExpired)] = (Payments, "payment.expired"),
            [typeof(PaymentReallocated)] = (Payments, "payment.reallocated"),
            [typeof(PaymentReversed)] = (Payments, "payment.reversed"),
        }.ToFrozenDictionary();

    /// <param name="stored">One of <see cref="Kinds"/>.</param>
    /// <param name="payment">For the event of a payment.</param>
    public static JsonObject DataOf(StoredEvent stored, PaymentFacts? payment) => payment is null
        ? new() { ["loanKey"] = stored.Entity.Key, ["version"] = stored.Seq }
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
