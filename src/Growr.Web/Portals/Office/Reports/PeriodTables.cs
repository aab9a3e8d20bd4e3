using Growr.Actors.Accounting;
using Growr.Features.Accounting;
using Growr.Features.Core.Wording;
using Growr.Features.Reports;
using Growr.Web.Portals.Parts;

namespace Growr.Web.Portals.Office;

/// <summary>The statements of a period in one currency.</summary>
internal sealed class PeriodTables(Visit visit, PeriodReport period, PeriodFigures figures)
{
    private Words T => visit.Words;

    public PeriodFigures Figures => figures;

    public Money Principal => Sum(figures.Classes, some => some.Principal);

    public int Loans => figures.Classes.Sum(some => some.Loans);

    public Money Result => Sum(Results, account => account.Credit - account.Debit);

    public Money Cash => Sum(Between(0, LedgerAccount.Loans.Number), account => account.Closing);

    public bool LacksCash => Between(0, LedgerAccount.MobileMoney.Number).Any(account => account.Closing.IsNegative);

    private IEnumerable<AccountBalance> Results => Between(LedgerAccount.Interest.Number, int.MaxValue);

    public IEnumerable<ReportTable> All() =>
        ((ReportTable[])[Ageing(), Income(), CashFlow(), Assets(), Liabilities(), TrialBalance()])
        .Where(table => table.Rows.Count > 0).Select(table => table.Summed());

    public static string OverpaidCharges(Words T) =>
        T["Tax or premiums below zero were passed on for a payout that was reversed, or were refunded later."]
        + " " + T["They count against the next ones that you owe."];

    private ReportTable Ageing() => new(
        T["Loans by days late on {0}, {1}", period.Until, figures.Currency],
        [T["Class"], T["Loans"], T["Unpaid interest"], T["Set aside"], T["Provision"], T["Principal"]],
        [
            .. figures.Classes.Select(object?[] (some, at) =>
            [
                $"{T.Name(some.Class)} ({DaysOf(at)})", some.Loans, some.Interest, period.Provisions.Classes[at].Rate,
                some.Provision, some.Principal,
            ]),
        ])
    {
        Note = T["A rescheduled loan's days late keep growing until three instalments in a row are paid on time."],
    };

    private string DaysOf(int at) => period.Provisions.Classes[at..] switch
    {
        [_, { FromDays: 1 }, ..] => T["not late"],
        [var own, var next, ..] => T["{0} to {1} days", own.FromDays, next.FromDays - 1],
        var last => T["{0} days or more", last[0].FromDays],
    };

    private ReportTable Income() => new(
        T["Income statement, {0}", figures.Currency], [T["Kind"], T["Amount"]],
        Lines(Results, account => account.Credit - account.Debit))
    {
        Note = T["Interest counts day by day. From {0} days late it counts only when it is paid.",
            period.Provisions.SuspendFromDays],
    };

    private ReportTable CashFlow() => new(
        T["Cash and bank, {0}", figures.Currency],
        [T["Kind"], T["At the start"], T["Came in"], T["Went out"], T["At the end"]],
        [.. Between(0, LedgerAccount.Loans.Number).Select(account => Movement(NameOf(account), account))]);

    private ReportTable Assets()
    {
        var booked = Sum(Between(LedgerAccount.Loans.Number, LedgerAccount.Accrued.Number), account => account.Closing);
        return new(T["Balance sheet: assets, {0}", figures.Currency], [T["Kind"], T.Of(period.Until)],
            Lines(Between(0, LedgerAccount.Capital.Number), account => account.Closing))
        {
            Note = booked == Principal
                ? T["The principal agrees with the list of loans."]
                : T["The principal differs from the list of loans by {0}. Tell the operator.", booked - Principal],
        };
    }

    private ReportTable Liabilities() => new(
        T["Balance sheet: liabilities and equity, {0}", figures.Currency], [T["Kind"], T.Of(period.Until)],
        figures.Accounts.IsEmpty ? [] :
        [
            .. Lines(Between(LedgerAccount.Capital.Number, LedgerAccount.Interest.Number), account => -account.Closing),
            [T["Result of earlier periods"], -Sum(Results, account => account.Opening)],
            [T["Result of this period"], Result],
        ])
    {
        Note = figures.Accounts.Any(IsOverpaidCharge) ? OverpaidCharges(T) : null,
    };

    private static bool IsOverpaidCharge(AccountBalance account) => account.Closing.IsPositive
        && (account.Account == LedgerAccount.LoanTax.Number || account.Account == LedgerAccount.Premiums.Number);

    private ReportTable TrialBalance() => new(
        T["Trial balance, {0}", figures.Currency],
        [T["Ledger account"], T["At the start"], T["Debits"], T["Credits"], T["At the end"]],
        [.. figures.Accounts.Select(account => Movement($"{account.Account} {NameOf(account)}", account))])
    {
        Note = T["A balance below zero is a credit."],
    };

    private string NameOf(AccountBalance account) => visit.BankName(account.Account) ?? T[account.Name];

    private static object?[] Movement(string name, AccountBalance account) =>
        [name, account.Opening, account.Debit, account.Credit, account.Closing];

    private List<object?[]> Lines(IEnumerable<AccountBalance> accounts, Func<AccountBalance, Money> amount) =>
        [.. accounts.Where(one => !amount(one).IsZero).Select(object?[] (one) => [NameOf(one), amount(one)])];

    private IEnumerable<AccountBalance> Between(int first, int before) =>
        figures.Accounts.Where(account => account.Account >= first && account.Account < before);

    private Money Sum<TRow>(IEnumerable<TRow> rows, Func<TRow, Money?> amount) =>
        rows.Total(amount) ?? Money.Zero(figures.Currency);
}
