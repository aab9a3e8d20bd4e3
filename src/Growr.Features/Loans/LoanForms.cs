using System.Collections.Immutable;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Growr.Actors.Identity;
using Growr.Actors.Lending;
using Growr.Features.Registers;
using Growr.Node.Documents;

namespace Growr.Features.Loans;

/// <summary>An application for a loan.</summary>
internal sealed record LoanForm
{
    /// <summary>Key of the project.</summary>
    public required ProjectKey ProjectKey { get; init; }

    /// <summary>Amount of the loan, within the limits of the project.</summary>
    public required Money Amount { get; init; }

    /// <summary>Number of instalment periods.</summary>
    public required int Duration { get; init; }

    /// <summary>ID of the presentation request that you answer.</summary>
    public required RequestId RequestId { get; init; }

    /// <summary>
    /// The credentials that you show. Leave them out if your own wallet has answered the request (see `askWallet`).
    /// </summary>
    public ImmutableArray<Presentation> Presentations { get; init; } = [];

    /// <summary>How the loan is paid out; by default in cash.</summary>
    public PayoutTo? PayoutTo { get; init; }

    /// <summary>
    /// When the first instalment is due; by default one period after the payout. Interest is charged for the actual
    /// days. It must be at least half a period or 14 days ahead, whichever is less, and at most two periods or 31 days,
    /// whichever is more.
    /// </summary>
    public DateOnly? FirstDueOn { get; init; }

    /// <summary>
    /// Day of the month on which instalments are due, 1 to 31; in shorter months the last day. By default the day of
    /// the first instalment.
    /// </summary>
    public int? DueDay { get; init; }

    /// <summary>True if its payout is to settle one of your running loans, whose place it then takes.</summary>
    public bool IsTopUp { get; init; }

    /// <summary>For a top-up: the loan that it settles; by default the smallest one that it can settle.</summary>
    public LoanKey? Settles { get; init; }

    /// <summary>Number of one of the organization's `purposes`. It decides nothing.</summary>
    public int? Purpose { get; init; }

    public override string ToString() => $"application for {ProjectKey}";
}

/// <summary>The loan that somebody wants.</summary>
internal sealed record LoanWish
{
    /// <summary>Amount of the loan.</summary>
    public required Money Amount { get; init; }

    /// <summary>Number of instalment periods.</summary>
    public required int Duration { get; init; }

    /// <summary>
    /// When the first instalment is due; by default one period after the payout. Interest is charged for the actual
    /// days.
    /// </summary>
    public DateOnly? FirstDueOn { get; init; }

    /// <summary>
    /// Day of the month on which instalments are due, 1 to 31; in shorter months the last day. By default the day of
    /// the first instalment.
    /// </summary>
    public int? DueDay { get; init; }
}

/// <summary>The plan and the cost of a possible loan.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Amount">The amount that was asked for, or the nearest one that is allowed.</param>
/// <param name="Duration">Number of instalment periods that was asked for, or the nearest one that is allowed.</param>
/// <param name="Payout">What the borrower receives.</param>
/// <param name="DisbursementFee">Fee for paying out the loan.</param>
/// <param name="Instalment">The largest instalment.</param>
/// <param name="Interest">All interest together.</param>
/// <param name="Total">Everything that the borrower pays.</param>
/// <param name="Cost">The cost figures that must be shown to the borrower.</param>
/// <param name="Schedule">The instalments, if the loan were paid out today.</param>
public sealed record LoanQuote(ProjectKey ProjectKey, Money Amount, int Duration, Money Payout, Money DisbursementFee,
    Money Instalment, Money Interest, Money Total, CostDisclosure Cost, ImmutableArray<QuotedInstalment> Schedule)
{
    /// <summary>
    /// The effective yearly rate for a borrower who earns no cash-back, as the agreement states it; null if it cannot
    /// be calculated.
    /// </summary>
    public RateE4? YearlyRateWithoutCashBack { get; private init; }

    /// <summary>The tax and insurance that are deducted at the payout.</summary>
    public ImmutableArray<ChargeLine> Charges { get; private init; } = [];

    /// <summary>In `quoteLoan`: true if `yearlyRateMax` forbids this loan at every pricing tier.</summary>
    public bool IsAboveCap { get; init; }

    public static LoanQuote Of(ProjectKey project, LoanContract contract, DateOnly on)
    {
        var schedule = RepaymentSchedule.Of(contract, on);
        var back = contract.CashBackFor(schedule.Total);
        var cost = CostDisclosure.Of(schedule, back, contract.RiskDeposit);
        var plain = back.IsZero ? cost : CostDisclosure.Of(schedule, deposit: contract.RiskDeposit);
        return new LoanQuote(project, contract.Amount, contract.DurationPeriods, contract.Payout,
            contract.DisbursementFee, Largest(schedule), schedule.Interest, schedule.Total, cost,
            [.. schedule.Rows.Select(row => new QuotedInstalment(
                row.Number, row.PayBy, row.Principal, row.Interest, row.Fee, row.Total, row.BalanceAfter,
                row.Period.MovedFrom))])
        {
            YearlyRateWithoutCashBack = plain.EffectiveYearlyRate ?? plain.EffectiveYearlyRateByDate,
            Charges = contract.Charges,
        };
    }

    public static Money Largest(RepaymentSchedule schedule) =>
        schedule.Rows.Select(row => row.Total).Aggregate(Money.Max);
}

/// <summary>An instalment of a possible loan.</summary>
/// <param name="N">Number of the instalment, from 1.</param>
/// <param name="Due">The day by which it must be paid.</param>
/// <param name="Principal">Principal in this instalment.</param>
/// <param name="Interest">Interest in this instalment.</param>
/// <param name="Fee">Disbursement fee in this instalment.</param>
/// <param name="Total">The whole instalment.</param>
/// <param name="BalanceAfter">Principal that is still owed after this instalment.</param>
/// <param name="MovedFrom">The day off from which the due date was moved; null if it was not moved.</param>
public sealed record QuotedInstalment(int N, DateOnly Due, Money Principal, Money Interest, Money Fee, Money Total,
    Money BalanceAfter, DateOnly? MovedFrom);

/// <summary>Something that happened to a loan.</summary>
/// <param name="Seq">Number of the event among those of this loan.</param>
/// <param name="At">When it happened.</param>
/// <param name="Type">What happened, such as REPAYMENT.</param>
/// <param name="Actor">ID of the person who did it.</param>
/// <param name="Data">The details, a JSON object as text.</param>
internal sealed record LoanEventView(long Seq, DateTimeOffset At, string Type, ActorId Actor, string Data)
{
    /// <param name="row">Of the loan book.</param>
    /// <param name="loan">As it stands.</param>
    /// <param name="payment">Finds a payment of the loan.</param>
    public static LoanEventView Of(JsonObject row, LoanView loan, Func<string, PaymentEntry?> payment)
    {
        var (type, actor) = (row.Text("type"), new ActorId(row.Text("actor")));
        // The node itself finishes what people begin: who approved the loan or confirmed the payment has done it.
        if (actor == ActorId.System && type == "APPROVED") actor = loan.ApprovedBy ?? actor;
        else if (actor == ActorId.System && type != "REVERSAL" && row["data"]!["paymentKey"] is { } key
            && payment(key.GetValue<string>()) is { } paid)
            actor = paid.ConfirmedBy ?? paid.By;
        return new(row["seq"]!.GetValue<long>(), row["at"]!.GetValue<DateTimeOffset>(), type, actor,
            row["data"]!.ToJsonString());
    }
}

/// <summary>An application that was declined.</summary>
/// <param name="Key">Key of the application. There is no loan with this key.</param>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Amount">The amount that was asked for.</param>
/// <param name="Duration">The number of instalment periods that was asked for.</param>
/// <param name="Code">Code of the refusal, such as NOT_ELIGIBLE.</param>
/// <param name="Reasons">Every check that failed.</param>
/// <param name="At">When it was declined.</param>
/// <param name="ResultId">ID of the verification result, to send with `explain`; null for older applications.</param>
/// <param name="Borrower">The person who applied; null once their record has been erased.</param>
internal sealed record DeclinedApplication(LoanKey Key, ProjectKey ProjectKey, Money Amount, int Duration, string Code,
    ImmutableArray<string> Reasons, DateTimeOffset At, string? ResultId, BorrowerName? Borrower)
{
    /// <summary>
    /// Every check that failed, in plain words; empty for applications that were declined before release 1.1.0.
    /// </summary>
    public ImmutableArray<ExplainedCheck> FailedChecks { get; init; } = [];

    public static DeclinedApplication Of(DeclinedEntry entry, ApplicationView application, BorrowerName? borrower) =>
        new(entry.Key, entry.ProjectKey, entry.Amount, application.Application.Duration, application.Declined!.Code,
            application.Declined.Reasons, entry.At, application.Application.Verification.ResultId, borrower);
}

/// <summary>The amount that settles a loan on a day.</summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="On">The day.</param>
/// <param name="Amount">Everything that must be paid on that day.</param>
internal sealed record Payoff(LoanKey LoanKey, DateOnly On, Money Amount);

/// <summary>A document to read and to sign.</summary>
/// <param name="Title">Title of the document.</param>
/// <param name="MediaType">Media type of the content.</param>
/// <param name="Content">The document itself, in base64.</param>
/// <param name="Hash">SHA-256 of the content in lower-case hex. Send it to sign the document.</param>
/// <param name="Signatures">The parties' signatures, apart from the content (JWS, RFC 7515 appendix F); empty until
/// somebody has signed.</param>
internal sealed record DocumentView(
    string Title, string MediaType, string Content, string Hash, ImmutableArray<string> Signatures)
{
    public static DocumentView Of(SignableDocument document) =>
        Of(new SignedDocument(document.Title, document.Content, []));

    public static DocumentView Of(SignedDocument document) =>
        new(document.Title, SignableDocument.MediaType, Convert.ToBase64String(document.Content),
            SignableDocument.HashOf(document.Content), document.Signatures);
}

/// <summary>A presentation request.</summary>
[JsonConverter(typeof(TextIdConverter<RequestId>))]
internal readonly record struct RequestId(string Value) : ITextId<RequestId>
{
    public static RequestId From(string value) => new(Ids.Checked(value));
    public override string ToString() => Value;
}
