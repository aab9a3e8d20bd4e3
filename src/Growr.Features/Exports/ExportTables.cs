using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Accounting;
using Growr.Actors.Books;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Registers;
using Growr.Features.Reports;

namespace Growr.Features.Exports;

/// <summary>
/// What an organization's accountant takes away, each as a table of a period: loans, payments, capital, risk, and the
/// double-entry journal with its balances.
/// </summary>
internal sealed class ExportTables(GrowrNode node, Organization organization, ExportNames names, LedgerView view)
{
    public static readonly ImmutableArray<string> Names =
        ["loans", "payments", "funding", "journal", "balances", "risk", "charges"];

    // Release 1.x had neither of these.
    private static readonly ImmutableArray<string> LaterMoneyColumns =
        ["Guarantee", "Guarantor", .. ExportNames.NumberColumns, OfficeColumns.Branch];

    private static readonly ImmutableArray<string> LaterLoanColumns =
    [
        .. ExportNames.NumberColumns, "Interest rate per year", "Number of instalments", OfficeColumns.Branch,
        OfficeColumns.Purpose,
    ];

    private readonly OfficeColumns _office = new(organization);

    private readonly TimeZoneInfo _zone = TimeZoneInfo.FindSystemTimeZoneById(organization.TimeZone);
    private readonly Dictionary<ProjectKey, string> _projects = node.BooksOf(organization.Id).Read("projects")
        .Rows(BookKeys.AllProjects)
        .ToDictionary(row => new ProjectKey(row.Key[BookKeys.AllProjects.Length..]), row => row.Value.Text("name"));

    /// <summary>A table of the caller's organization, by one of <see cref="Names"/>.</summary>
    public static async Task<ExportTable> ReadAsync(
        Call call, string name, DateOnly from, DateOnly until, CancellationToken stop, LedgerView view = default)
    {
        var lists = await (await call.Node.ListsAsync(call.Tenant)).AgedAsync();
        var tables = new ExportTables(call.Node, call.Organization, ExportNames.Of(call, lists), view);
        var ledger = call.Get<Ledger>();
        var table = name switch
        {
            "loans" => await AsClosedAsync(tables.Loans(await RowsAsync()), LaterLoanColumns),
            "payments" => await AsClosedAsync(
                tables.Payments(await RowsAsync()), LaterMoneyColumns.Add(OfficeColumns.BankAccount)),
            "funding" => tables.Funding(await RowsAsync()),
            "risk" => tables.Risk(await RowsAsync()),
            "journal" => await AsClosedAsync(
                tables.Journal(ledger.ReadAsync(call.Organization, from, until, stop, view)), LaterMoneyColumns),
            "charges" => new ChargesTable(call, lists, tables.ProjectOf).Of(
                ledger.ReadAsync(call.Organization, from, until, stop, new() { Branch = view.Branch })),
            _ => Balances(await BalancesAsync()),
        };
        return table.Without(OfficeColumns.Unused(await call.Get<Months>().ColumnsAsync(call.Organization, until)));

        // The cash basis moves lines within each posting, so it cannot be made from the sums of a report.
        async Task<List<AccountBalance>> BalancesAsync() =>
            view == default && until.Year >= 2000 && from <= until && from <= await call.TodayAsync()
                ? await call.Get<PeriodCounts>().BalancesAsync(call.Organization, from, until).WaitAsync(stop)
                : (await OpenAsync()).Balances(from, until, stop);

        // Months that were closed before release 2.0.0 keep their files.
        async Task<ExportTable> AsClosedAsync(ExportTable whole, ImmutableArray<string> later) =>
            (await call.Get<Months>().PeriodsAsync(call.Tenant))
            .Any(closing => closing.HasEarlierJournal && until <= closing.Until)
                ? whole.Without(later)
                : whole;

        async Task<PastRows> RowsAsync() => new((await OpenAsync()).Loans, from, until, view, stop);

        Task<LedgerReading> OpenAsync() => ledger.OpenAsync(call.Organization, from, until, view, stop);
    }

    private ExportTable Loans(PastRows rows) =>
        new(
            "Loans",
            [
                "Loan",
                "Applied on",
                "Paid out on",
                "Status",
                "Borrower",
                "Phone",
                "Agent",
                "Project",
                "Contract amount",
                "Paid out",
                "Repaid",
                "Outstanding",
                "Outstanding principal",
                "Days past due",
                "Next due on",
                "Written off on",
                "Currency",
                "Charges waived",
                "Principal waived",
                .. LaterLoanColumns,
            ],
            from row in rows.IsAsOfToday
                ? AllLoansAsync().Where(one => rows.IsIn(one.Entry.AppliedOn))
                : names.AlongAsync(rows.Loans().ToAsyncEnumerable(), one => one.Entry.Key)
            let loan = row.Entry
            where view.Shows(loan.Branch)
            let borrower = names.BorrowerOf(loan.Key)
            select (IReadOnlyList<object?>)
                [
                    loan.Key.Value,
                    loan.AppliedOn,
                    row.PaidOutOn,
                    JsonNamingPolicy.SnakeCaseUpper.ConvertName($"{loan.Status}"),
                    borrower?.Name,
                    borrower?.Contact,
                    names.NameOf(borrower?.AgentId),
                    ProjectOf(loan.ProjectKey),
                    loan.ContractAmount,
                    row.PaidOut,
                    loan.Repaid,
                    loan.Outstanding,
                    loan.PrincipalOwed(),
                    loan.DaysPastDue,
                    loan.NextDueOn,
                    row.WrittenOffOn,
                    loan.ContractAmount.Currency.Code,
                    .. row.Waivers(),
                    .. names.NumbersOf(loan.Key),
                    row.InterestRate,
                    row.Instalments,
                    _office.BranchOf(loan.Branch),
                    _office.PurposeOf(loan.Purpose),
                ]
        );

    private ExportTable Payments(PastRows rows) =>
        new(
            "Payments",
            [
                "Payment",
                "Value date",
                $"Recorded at ({organization.TimeZone})",
                "Direction",
                "Status",
                "Rail",
                "Amount",
                "Principal",
                "Interest",
                "Fees",
                "Penalties",
                "Deposit",
                "Credit",
                "Currency",
                "Reference",
                "Borrower",
                "Phone",
                "Loan",
                "Project",
                "Made by",
                "Confirmed by",
                .. LaterMoneyColumns,
                OfficeColumns.BankAccount,
            ],
            from row in names.AlongAsync(
                rows.Payments().ToAsyncEnumerable(),
                row => row.Entry.LoanKey, row => [row.Entry.By, row.Entry.ConfirmedBy], row => row.Guarantee)
            let entry = row.Entry
            let borrower = names.BorrowerOf(entry.LoanKey)
            let split = row.Split
            let branch = row.Branch ?? names.LoanOf(entry.LoanKey).Branch
            where view.Shows(branch)
            select (IReadOnlyList<object?>)
                [
                    entry.Key.Value,
                    entry.On,
                    TimeOf(row.Value),
                    row.Value.Text("direction"),
                    row.Status,
                    row.Value.Text(entry.Method == ConfirmationMethod.Moved ? "method" : "rail"),
                    entry.Amount,
                    split?.Principal,
                    split?.Interest,
                    split?.Fee,
                    split?.Penalty,
                    split?.Deposited,
                    split?.Credited,
                    entry.Amount.Currency.Code,
                    entry.Proof,
                    borrower?.Name,
                    borrower?.Contact,
                    entry.LoanKey.Value,
                    ProjectOf(entry.ProjectKey),
                    names.NameOf(entry.By),
                    names.NameOf(entry.ConfirmedBy),
                    row.Guarantee,
                    names.GuarantorOf(entry.LoanKey, row.Guarantee),
                    .. names.NumbersOf(entry.LoanKey),
                    _office.BranchOf(branch),
                    OfficeColumns.BankAccountOf(
                        entry.BankAccount, entry is { Rail: PaymentRail.Bank, Method: not ConfirmationMethod.Moved }),
                ]
        );

    private ExportTable Funding(PastRows rows) =>
        new(
            "Funding",
            [
                "Entry",
                "Value date",
                $"Recorded at ({organization.TimeZone})",
                "Project",
                "Direction",
                "Kind",
                "Status",
                "Amount",
                "Currency",
                "Network",
                "Source",
                "Investor",
                "Reference",
                "Takes back",
                OfficeColumns.BankAccount,
            ],
            from row in rows.Funding(Book("funding"))
            where view.Shows(OfficeLists.HeadOffice)
            select (IReadOnlyList<object?>)
                [
                    row.Text("key"),
                    row.Day("valueDate"),
                    TimeOf(row),
                    ProjectOf(new ProjectKey(row.Text("projectKey"))),
                    row.Text("paymentType"),
                    row.Text("kind"),
                    row.Text("status"),
                    row.Amount("amount", Currency.Parse(row.Text("currency"))),
                    row.Text("currency"),
                    row.Text("fundingNetwork"),
                    row.TextOrNull("fundingId"),
                    names.InvestorOf(row.TextOrNull("investorRef")),
                    row.TextOrNull("proof"),
                    row.TextOrNull("reverts"),
                    OfficeColumns.BankAccountOf(
                        row["bankAccount"]?.GetValue<int>(), row.Text("fundingNetwork") == "BANK"),
                ]
        );

    private ExportTable Journal(IAsyncEnumerable<Posting> postings) =>
        new(
            "Journal",
            [
                "Entry",
                "Date",
                "Account",
                "Account name",
                "Debit",
                "Credit",
                "Currency",
                "Text",
                "Project",
                "Borrower",
                "Loan",
                "Reference",
                "Document",
                .. LaterMoneyColumns,
            ],
            from one in names
                .AlongAsync(postings, posting => posting.LoanKey, guaranteeOf: posting => posting.Guarantee)
                .Select((Posting posting, int place) => (Posting: posting, Number: place + 1))
            let posting = one.Posting
            from line in posting.Lines
            select (IReadOnlyList<object?>)
                [
                    one.Number,
                    posting.On,
                    line.Account.Number,
                    line.Account.Name,
                    line.Amount.IsPositive ? line.Amount : null,
                    line.Amount.IsNegative ? -line.Amount : null,
                    line.Amount.Currency.Code,
                    posting.Text,
                    posting.ProjectKey is { } project ? ProjectOf(project) : null,
                    posting.LoanKey is { } loan ? names.BorrowerOf(loan)?.Name : null,
                    posting.LoanKey?.Value,
                    posting.Reference,
                    posting.Document,
                    posting.Guarantee,
                    names.GuarantorOf(posting.LoanKey, posting.Guarantee),
                    .. names.NumbersOf(posting.LoanKey),
                    _office.BranchOf(posting.Branch),
                ]
        );

    private ExportTable Risk(PastRows rows) =>
        new(
            "Risk",
            ["Project", "Outstanding principal", "Written off in 12 months", "At risk", "At risk (%)", "Currency"],
            from one in rows.Risks()
            select (IReadOnlyList<object?>)
                [
                    one.Project is { } project ? ProjectOf(project) : null,
                    one.Risk.Principal,
                    one.Risk.WrittenOff,
                    one.Risk.AtRisk,
                    one.Risk.AtRiskPercent,
                    one.Risk.Principal.Currency.Code,
                ]
        );

    private static ExportTable Balances(List<AccountBalance> balances) =>
        new(
            "Balances",
            ["Account", "Account name", "Opening balance", "Debit", "Credit", "Closing balance", "Currency"],
            from balance in balances
            select (IReadOnlyList<object?>)
                [
                    balance.Account,
                    balance.Name,
                    balance.Opening,
                    balance.Debit,
                    balance.Credit,
                    balance.Closing,
                    balance.Opening.Currency.Code,
                ]
        );

    private BookReader Book(string name) => node.BooksOf(organization.Id).Read(name);

    private IAsyncEnumerable<ExportedLoan> AllLoansAsync() => names
        .AlongAsync(Book("loans").Rows(BookKeys.AllLoans).ToAsyncEnumerable(), row => new(row.Value.Text("key")))
        .Select(row => ExportedLoan.Of(names.LoanOf(new(row.Value.Text("key"))), row.Value));

    private string ProjectOf(ProjectKey key) => _projects.GetValueOrDefault(key, key.Value);

    private DateTime TimeOf(JsonObject row) => Local(row["at"]!.GetValue<DateTimeOffset>());

    private DateTime Local(DateTimeOffset at) => TimeZoneInfo.ConvertTime(at, _zone).DateTime;
}
