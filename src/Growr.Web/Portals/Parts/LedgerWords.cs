using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Features.Core.Wording;

namespace Growr.Web.Portals.Parts;

/// <summary>The words for an investor's ledger, on the pages of both sides.</summary>
internal static class LedgerWords
{
    public static string StateOf(this Words words, LedgerItem item) => item.State switch
    {
        ItemState.OnItsWay => words["On its way"],
        ItemState.Booked => words["Posted"],
        ItemState.OwedBack => words["Owed back"],
        ItemState.Stated => words["Stated by the lender"],
        ItemState.Confirmed when item.PaymentType == FundingDirection.Incoming => words["Sent back"],
        ItemState.Confirmed => words["Confirmed"],
        ItemState.NotStated => words["Not entered by the lender"],
        ItemState.Disputed => words["Disputed"],
        ItemState.Changed when item.IsReverted => words.Name(FundingRowStatus.Reverted),
        ItemState.Changed => words["Changed by the lender"],
        _ => words["No money moved"],
    };

    public static string? ToneOf(LedgerItem item) => item.State switch
    {
        ItemState.Booked or ItemState.Confirmed => "good",
        ItemState.Disputed or ItemState.Changed => "bad",
        ItemState.Void => null,
        _ => "waits",
    };

    /// <summary>For a project in breach. To an investor, a stop is the lender's duty and not a known fact.</summary>
    public static string StateOf(this Words words, HealthState state) => state switch
    {
        HealthState.Stopped => words["The project breaks its senior terms, and must not approve loans"],
        _ => Health.Said(words, state),
    };

    /// <summary>A project is judged when a day ends, so a reason can outlast the payment that ends it.</summary>
    public static string ReasonsOf(this Words words, IEnumerable<BreachReason> reasons, IEnumerable<CapitalDue> dues) =>
        string.Join(' ', reasons.Select(reason => words.ReasonOf(reason, dues.Any(due => due.DaysLate > 0))));

    private static string ReasonOf(this Words words, BreachReason reason, bool isOverdue) => reason switch
    {
        BreachReason.Overdue when isOverdue => words["A payment is overdue."],
        BreachReason.Overdue => words["A payment was overdue when the last day ended. This is checked again tonight."],
        BreachReason.AtRisk => words["The share at risk is above its covenant."],
        _ => words["The cover of senior capital is below its covenant."],
    };

    public static string LatenessOf(this Words words, LatePayment late)
    {
        var days = words.Count(late.DaysLate, "{0} day", "{0} days");
        return late.PaidOn is null ? words["Overdue for {0}", days] : words["Paid {0} late", days];
    }

    /// <summary>What a warning says of the lender after it has ended; null if it may not be the lender's doing.
    /// </summary>
    public static string? TraceOf(this Words words, LedgerWarning warning) => warning.Code switch
    {
        LedgerWarnings.Breach when warning.About == "STOPPED" => words["Had to stop lending"],
        LedgerWarnings.Breach when warning.About == "WAIVED" => words["Investors waived a breach"],
        LedgerWarnings.Breach => words["Breached its senior terms"],
        LedgerWarnings.LendsInBreach => words["Lent although it had to stop"],
        LedgerWarnings.AtRisk => words["Had a high share at risk"],
        LedgerWarnings.TakenBack or LedgerWarnings.EntryChanged => words["Changed or took back an entry"],
        LedgerWarnings.Disputed => words["Disagreed with you about an entry"],
        LedgerWarnings.NotBooked or LedgerWarnings.NotStated => words["Left a transfer unposted for a week"],
        "BEHIND" => words["Stated less than it had signed before"],
        "OTHER_TERMS" => words["Stated terms that you had not agreed to"],
        "PAY_TO_CHANGED" => words["Changed the account for your payment"],
        _ => null,
    };

    /// <summary>What is wrong and what to do; null for a code that is not about the ledger.</summary>
    public static string[]? WarningOf(this Words words, string code, Ledger ledger) => code switch
    {
        LedgerWarnings.Overdue =>
        [
            words["{0} has been overdue since {1}.", ledger.Overdue, ledger.Dues.First(due => due.DaysLate > 0).On],
            words["Ask the lender when it will pay. Late capital goes on earning."],
        ],
        LedgerWarnings.Breach when ledger.Health is { } health =>
        [
            $"{words.StateOf(health.State)}.", words.ReasonsOf(health.Reasons, ledger.Dues),
        ],
        LedgerWarnings.LendsInBreach =>
        [
            words["The project has paid out a loan although its lending must be stopped."],
            words["Ask the lender to explain it, and keep its signed statements."],
        ],
        LedgerWarnings.AtRisk =>
        [
            words["{0} of the loans' principal is at risk.", words.Percent(ledger.AtRiskPercent)],
            words["This counts late and rescheduled loans, and the write-offs of the last year."],
        ],
        LedgerWarnings.TakenBack =>
        [
            words["The lender no longer counts one of your payments."],
            words["If that money has come back to you, confirm it. If not, ask the lender."],
        ],
        LedgerWarnings.EntryChanged =>
        [
            words["An entry that the lender stated earlier is missing, changed or taken back."],
            words["Compare it with your bank account. Then accept or dispute it."],
        ],
        LedgerWarnings.Disputed =>
        [
            words["You and the lender disagree about an entry."],
            words["This ends when the lender takes it back, or when you confirm it."],
        ],
        LedgerWarnings.MaybeTwice when ledger.Items.First(item => ledger.TwinOf(item) is not null) is var note =>
        [
            words["{0} may count twice: as your note of {1}, and as the lender's entry of {2}.",
                note.Amount, note.On, ledger.TwinOf(note)!.On],
            words["If it is one transfer, give your note the entry's reference. If not, note or confirm the other."],
        ],
        LedgerWarnings.NotBooked =>
        [
            words["The lender has not posted a payment that you sent a week ago or more."],
            words["Send it the proof of your transfer, and do not pay twice."],
        ],
        LedgerWarnings.NotStated =>
        [
            words["The lender has not entered money that reached you a week ago or more."],
            words["Ask it to enter the transfer, so that it does not pay twice."],
        ],
        LedgerWarnings.Unconfirmed =>
        [
            words["The lender states a repayment that you have not confirmed."],
            words["Look at your bank account. Then confirm or dispute it."],
        ],
        LedgerWarnings.NotHeard =>
        [
            words["No statement has come from the lender for a week or more."],
            words["Its figures may be out of date. Contact the lender by other means."],
        ],
        LedgerWarnings.NearLimit =>
        [
            words["This investment is near a limit."],
            string.Join(' ', ledger.Warnings.Where(warning => warning.Code == code)
                .Select(warning => words.LimitOf(warning.About))),
        ],
        _ => null,
    };

    private static string LimitOf(this Words words, string? limit) => limit switch
    {
        LedgerLimits.Lines => words["You have written many notes. Put new capital into another project."],
        LedgerLimits.Changes => words["The lender has changed many entries. Ask it why."],
        LedgerLimits.Rounds => words["You have invested here very often. Put new capital into another project."],
        LedgerLimits.StatementSize => words["Its statement is very long. Put new capital into another project."],
        LedgerLimits.AllStatements =>
            words["All your statements from this lender are very long. Invest new capital from another account."],
        LedgerLimits.Books => words["The lender has often begun a new book of loans this year. Ask it why."],
        _ => words["The project has very many active loans. Ask the lender to give new ones in another project."],
    };
}
