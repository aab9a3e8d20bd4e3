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
internal sealed class ExportTables(
    GrowrNode node, Ledger ledger, OfficeRegisters registers, Organization organization)
{
    /// <summary>The tables of the caller's organization.</summary>
    public static ExportTables Of(Call call) =>
        new(call.Node, call.Get<Ledger>(), call.Get<OfficeRegisters>(), call.Organization);

    public static readonly ImmutableArray<string> Names = ["loans", "payments", "funding", "journal", "balances"];

    private readonly TimeZoneInfo _zone = TimeZoneInfo.FindSystemTimeZoneById(organization.TimeZone);
    private IReadOnlyDictionary<ActorId, PersonEntry> _people = ImmutableDictionary<ActorId, PersonEntry>.Empty;
    private IReadOnlyDictionary<string, PersonEntry> _borrowers = ImmutableDictionary<string, PersonEntry>.Empty;
    private Dictionary<LoanKey, LoanEntry> _loans = [];
    private Dictionary<ProjectKey, string> _projects = [];

    /// <param name="name">One of <see cref="Names"/>.</param>
    /// <param name="from">The first day.</param>
    /// <param name="until">The last day.</param>
    public async Task<ExportTable> ReadAsync(string name, DateOnly from, DateOnly until)
    {
        var register = registers.Of(organization.Id);
        (_loans, _people) = (
            (await register.LoansTodayAsync(_ => true)).Values.ToDictionary(loan => loan.Key),
            await register.PeopleAsync()
        );
        _borrowers = await register.BorrowersAsync(_loans.Values.Select(loan => loan.UserDid));
        _projects = Book("projects")
            .Rows(BookKeys.AllProjects)
            .ToDictionary(row => new ProjectKey(row.Key[BookKeys.AllProjects.Length..]), row => row.Value.Text("name"));
        return name switch
        {
            "loans" => Loans(from, until),
            "payments" => Payments(from, until),
            "funding" => Funding(from, until),
            "journal" => Journal(await ledger.ReadAsync(organization), from, until),
            _ => Balances(await ledger.ReadAsync(organization), from, until),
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
            from row in Book("loans").Rows(BookKeys.AllLoans)
            let loan = _loans.GetValueOrDefault(new LoanKey(row.Value.Text("key"))) ?? LoanEntry.Of(row.Value)
            where loan.AppliedOn >= @from && loan.AppliedOn <= until
            let borrower = _borrowers.GetValueOrDefault(loan.UserDid)
            let payout = row.Value["disbursement"]?.AsObject()
            select (IReadOnlyList<object?>)
                [
                    loan.Key.Value,
                    loan.AppliedOn,
                    payout?.Day("on"),
                    row.Value.Text("status"),
                    borrower?.Name,
                    borrower?.Contact,
                    NameOf(borrower?.AgentId),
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
            from row in Book("payments").Rows(BookKeys.AllPayments)
            let entry = PaymentEntry.Of(row.Value)
            where entry.On >= @from && entry.On <= until
            let borrower = BorrowerOf(entry.LoanKey)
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
                    NameOf(entry.By),
                    NameOf(entry.ConfirmedBy),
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

    private ExportTable Journal(List<Posting> postings, DateOnly from, DateOnly until) =>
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
            from one in postings
                .Where(posting => posting.On >= @from && posting.On <= until)
                .Select((posting, place) => (Posting: posting, Number: place + 1))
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
                    posting.LoanKey is { } loan ? BorrowerOf(loan)?.Name : null,
                    posting.LoanKey?.Value,
                    posting.Reference,
                    posting.Document,
                ]
        );

    private static ExportTable Balances(List<Posting> postings, DateOnly from, DateOnly until) =>
        new(
            "Balances",
            ["Account", "Account name", "Opening balance", "Debit", "Credit", "Closing balance", "Currency"],
            from balance in Ledger.Balances(postings, @from, until)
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

    private PersonEntry? BorrowerOf(LoanKey loan) =>
        _loans.TryGetValue(loan, out var entry) ? _borrowers.GetValueOrDefault(entry.UserDid) : null;

    private string ProjectOf(ProjectKey key) => _projects.GetValueOrDefault(key, key.Value);

    /// <summary>
    /// Borrowers who confirm payments themselves are there by their names in projects, and the node by its own.
    /// </summary>
    private string? NameOf(ActorId? person) =>
        person is not { } id ? null
        : _people.TryGetValue(id, out var known) ? known.Name
        : _borrowers.TryGetValue(id.Value, out var borrower) ? borrower.Name
        : id.Value;

    private DateTime TimeOf(JsonObject row) => Local(row["at"]!.GetValue<DateTimeOffset>());

    private DateTime Local(DateTimeOffset at) => TimeZoneInfo.ConvertTime(at, _zone).DateTime;
}
