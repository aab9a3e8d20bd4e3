using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Growr.Actors.Accounting;
using Growr.Actors.Books;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Registers;

namespace Growr.Features.Exports;

/// <summary>
/// What an organization's accountant takes away, each as one table of a period: loans, payments, capital, and the
/// double-entry journal with its balances.
/// </summary>
internal sealed class ExportTables(GrowrNode node, Organization organization, ExportNames names)
{
    public static readonly ImmutableArray<string> Names = ["loans", "payments", "funding", "journal", "balances"];

    private readonly TimeZoneInfo _zone = TimeZoneInfo.FindSystemTimeZoneById(organization.TimeZone);
    private readonly Dictionary<ProjectKey, string> _projects = node.BooksOf(organization.Id).Read("projects")
        .Rows(BookKeys.AllProjects)
        .ToDictionary(row => new ProjectKey(row.Key[BookKeys.AllProjects.Length..]), row => row.Value.Text("name"));

    /// <summary>A table of the caller's organization, by one of <see cref="Names"/>.</summary>
    public static async Task<ExportTable> ReadAsync(
        Call call, string name, DateOnly from, DateOnly until, CancellationToken stop)
    {
        var lists = await (await call.Node.ListsAsync(call.Tenant)).AgedAsync();
        var tables = new ExportTables(call.Node, call.Organization, new(call.Node, lists, call.Get<People>()));
        return name switch
        {
            "loans" => tables.Loans(from, until),
            "payments" => tables.Payments(from, until),
            "funding" => tables.Funding(from, until),
            "journal" => tables.Journal(call.Get<Ledger>().ReadAsync(call.Organization, from, until, stop)),
            _ => Balances(await call.Get<Ledger>().BalancesAsync(call.Organization, from, until, stop)),
        };
    }

    /// <summary>Loans by the day on which they were applied for, as they stand now.</summary>
    private ExportTable Loans(DateOnly from, DateOnly until) =>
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
            ],
            from row in names.AlongAsync(
                RowsOf("loans", BookKeys.AllLoans, "appliedOn", @from, until), row => new(row.Value.Text("key")))
            let loan = names.LoanOf(new(row.Value.Text("key")))
            let borrower = names.BorrowerOf(loan.Key)
            let payout = row.Value["disbursement"]?.AsObject()
            select (IReadOnlyList<object?>)
                [
                    loan.Key.Value,
                    loan.AppliedOn,
                    payout?.Day("on"),
                    row.Value.Text("status"),
                    borrower?.Name,
                    borrower?.Contact,
                    names.NameOf(borrower?.AgentId),
                    ProjectOf(loan.ProjectKey),
                    loan.ContractAmount,
                    payout?.Amount("amount", loan.ContractAmount.Currency),
                    loan.Repaid,
                    loan.Outstanding,
                    loan.OutstandingPrincipal,
                    loan.DaysPastDue,
                    loan.NextDueOn,
                    row.Value["writtenOffOn"] is null ? null : row.Value.Day("writtenOffOn"),
                    loan.ContractAmount.Currency.Code,
                ]
        );

    /// <summary>Payments by value date.</summary>
    private ExportTable Payments(DateOnly from, DateOnly until) =>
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
            ],
            from row in names.AlongAsync(
                RowsOf("payments", BookKeys.AllPayments, "valueDate", @from, until)
                    .Select(row => (row.Value, Entry: PaymentEntry.Of(row.Value))),
                row => row.Entry.LoanKey, row => [row.Entry.By, row.Entry.ConfirmedBy])
            let entry = row.Entry
            let borrower = names.BorrowerOf(entry.LoanKey)
            let split = LedgerRows.SplitOf(row.Value, entry.Amount.Currency)
            select (IReadOnlyList<object?>)
                [
                    entry.Key.Value,
                    entry.On,
                    TimeOf(row.Value),
                    row.Value.Text("direction"),
                    row.Value.Text("status"),
                    row.Value.Text("rail"),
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
                ]
        );

    /// <summary>Movements of capital by value date.</summary>
    private ExportTable Funding(DateOnly from, DateOnly until) =>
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
            ],
            from row in Book("funding").Rows(BookKeys.AllFunding).Select(row => row.Value)
            let day = row.Day("valueDate")
            where day >= @from && day <= until
            select (IReadOnlyList<object?>)
                [
                    row.Text("key"),
                    day,
                    TimeOf(row),
                    ProjectOf(new ProjectKey(row.Text("projectKey"))),
                    row.Text("paymentType"),
                    row.Text("kind"),
                    row.Text("status"),
                    row.Amount("amount", Currency.Parse(row.Text("currency"))),
                    row.Text("currency"),
                    row.Text("fundingNetwork"),
                    row.TextOrNull("fundingId"),
                    row.TextOrNull("investorRef"),
                    row.TextOrNull("proof"),
                    row.TextOrNull("reverts"),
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
            ],
            from one in names.AlongAsync(postings, posting => posting.LoanKey)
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
                ]
        );

    private static ExportTable Balances(List<LedgerBalance> balances) =>
        new(
            "Balances",
            ["Account", "Account name", "Opening balance", "Debit", "Credit", "Closing balance", "Currency"],
            from balance in balances
            select (IReadOnlyList<object?>)
                [
                    balance.Account.Number,
                    balance.Account.Name,
                    balance.Opening,
                    balance.Debit,
                    balance.Credit,
                    balance.Closing,
                    balance.Opening.Currency.Code,
                ]
        );

    private BookReader Book(string name) => node.BooksOf(organization.Id).Read(name);

    private IAsyncEnumerable<(string Key, JsonObject Value)> RowsOf(
        string book, string prefix, string dayField, DateOnly from, DateOnly until) =>
        Book(book).Rows(prefix).Where(row => row.Value.Day(dayField) is var day && day >= from && day <= until)
            .ToAsyncEnumerable();

    private string ProjectOf(ProjectKey key) => _projects.GetValueOrDefault(key, key.Value);

    private DateTime TimeOf(JsonObject row) => Local(row["at"]!.GetValue<DateTimeOffset>());

    private DateTime Local(DateTimeOffset at) => TimeZoneInfo.ConvertTime(at, _zone).DateTime;
}
