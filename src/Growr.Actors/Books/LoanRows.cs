using System.Collections.Immutable;
using System.Text.Json.Serialization.Metadata;
using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Actors.Books;

/// <summary>A loan and its events as the full book stores them.</summary>
internal static class LoanRows
{
    internal static readonly RowForm Events = new(form =>
    {
        // The application of an imported loan names the borrower.
        if (form.Type.IsAssignableTo(typeof(ILoanEvent))) RowForm.Leave(form, "meta", "loanKey", "application");
        if (form.Type == typeof(LoanEvents.LoanRescheduled)) RowForm.Leave(form, "curesWhenDue");
        if (form.Type == typeof(LoanEvents.LoanImported)) RowForm.Leave(form, "hasPresentRules");
    });

    private static readonly RowForm Records = new(form =>
    {
        if (form.Type == typeof(LoanView)) Shape(form);
        if (form.Type == typeof(LoanCorrection)) RowForm.Leave(form, "item");
        // Rows that were signed before have neither, and the days grow without an event.
        if (form.Type == typeof(ScheduleLine)) RowForm.Leave(form, "daysPastDue", "isReplaced");
    });

    public static BookRow Record(LoanView loan) => Records.Row(BookKeys.Loan(loan.ProjectKey, loan.Key.Value), loan);

    public static BookRow Happened(ILoanEvent @event, long seq, string type) => Events.Row(
        BookKeys.LoanEvent(@event.LoanKey, seq),
        new { seq, @event.Meta.At, type, Actor = @event.Meta.By.Value, Data = (object)@event, V = 1 });

    private static void Shape(JsonTypeInfo form)
    {
        Set("type", loan => loan.Terms.Type);
        Set("interestRate", loan => loan.Terms.InterestRate);
        Set("cashBackRate", loan => loan.Terms.CashBackRate);
        Set("gracePeriod", loan => loan.Terms.GracePeriod);
        Set("currency", loan => loan.ContractAmount.Currency.Code);
        Set("v", _ => 1);
        Set("contractHash", loan => loan.Signature?.ContractHash);
        Set("signature", loan => loan.Signature is { } signed ? new { signed.Method, signed.At } : null);
        Set("disbursement", loan => loan.Disbursement is { } paid
            ? new { paid.To.Rail, paid.To.Target, paid.To.Receiver, paid.PaymentKey, paid.Amount, paid.On, paid.At }
            : null);
        // Rows from before this was asked have no such field, and are written again as they were.
        Set<ImmutableArray<FailedCheck>?>("unproven", loan => loan.Unproven.IsEmpty ? null : loan.Unproven);
        // Deliveries stand among the events, once they are confirmed.
        RowForm.Leave(form, "services", "payoutUnderWay", "resultId", "approvedBy", "agreementVersion");
        // A kind and a value can lead to a person, and so can a small branch and a rare purpose.
        RowForm.Leave(form, "collateral", "branch", "purpose");
        // What was asked for is among the events.
        RowForm.Leave(form, "asked", "decideUntil");
        // The schedule has the dates that follow from them.
        RowForm.Leave(form, "dueDates", "amountDue", "nextDue");
        // An old number can lead to a person, and an earlier loan to their other projects.
        RowForm.Leave(form, "reference", "settles");
        // The events have them, and rows that were signed before do not.
        RowForm.Leave(form, "planOffer", "planTerms", "writtenOffPrincipal", "waivers", "version", "isDeclined");

        void Set<T>(string name, Func<LoanView, T> value) => RowForm.Set(form, name, value);
    }
}
