using System.Collections.Immutable;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Actors.Books;

/// <summary>
/// The loans of one project for its investors on other nodes, without persons and days. It begins when the first of
/// them has paid, with every loan as it stands then, and has each later change.
/// </summary>
public sealed class InvestorsBook(ProjectKey project) : IBook
{
    // In the order of their random references, which does not show who borrowed first.
    private Items<string, LoanRow> _loans = new();
    private bool _hasBegun;

    // The principal of these loans grows without an event, because their interest is capitalised.
    private Items<string, Growth> _growing = new();

    // Those of all loans that run or were written off. They are kept from the start, because terms can come later.
    private Items<string, Growth> _exposed = new();

    // Rows tell the risk only after the project has got senior terms, so earlier rows keep their bytes.
    private bool _hasTerms;

    // It is null until a day was closed by the rules that leave out interest to come.
    private DateOnly? _today;

    /// <summary>What its first row calls it.</summary>
    public static string NameOf(ProjectKey project) => $"investors/{project}";

    /// <param name="tenant">Whose project it is.</param>
    /// <param name="project">The project.</param>
    /// <param name="edition">Another one is needed whenever the journal may have lost events.</param>
    public static string CoreNameOf(TenantId tenant, ProjectKey project, string edition) =>
        $"books/{tenant}/{CorePrefix}{project}/{edition}";

    /// <summary>The investors' book in the core of a name; null for any other name.</summary>
    public static BookKind? KindOf(string coreName)
    {
        if (coreName.Split('/') is not ["books", _, var book, _]
            || !book.StartsWith(CorePrefix, StringComparison.Ordinal))
            return null;
        var project = new ProjectKey(book[CorePrefix.Length..]);
        return new BookKind(NameOf(project), IsPublic: false, () => new InvestorsBook(project)) { CoreName = coreName };
    }

    public IEnumerable<BookRow> Project(JournalEntry entry) =>
        Learn(entry).Select(loan => new BookRow(BookKeys.AllLoans + loan.LoanRef, Rows.Of(loan)
            .With(new JsonObject { ["currency"] = loan.ContractAmount.Currency.Code, ["v"] = 1 })
            .With(loan.Risk is { } risk ? Rows.Of(risk).Only("isAtRisk", "writtenOff", "writtenOffIn") : [])));

    public void Replay(JournalEntry entry) => Learn(entry);

    /// <returns>The loans that are to be written.</returns>
    private LoanRow[] Learn(JournalEntry entry)
    {
        if (!_hasBegun && entry.State is ProjectInvestor investor && investor.Intents.Any(IsFundedByGuest))
        {
            _hasBegun = true;
            return [.. _loans.Values];
        }
        if (entry.Event is BusinessDayEvents.DayClosed { WithRisk: true } closed)
        {
            _today = closed.On.AddDays(1);
            return [.. (_hasTerms ? _exposed : _growing).SelectMany(one => Keep(_loans[one.Key]))];
        }
        if (entry.Event is SeniorEvents.SeniorTermsSet set && set.ProjectKey == project)
        {
            (_hasTerms, _today) = (true, set.On);
            return [.. _loans.Values.ToList().SelectMany(Keep)];
        }
        if (entry.Event is not ILoanEvent @event || !LoanBook.ChangesRecord(@event)
            || LoanBook.View(entry) is not { } loan || loan.ProjectKey != project)
            return [];
        var account = ((Loan)entry.State).Account;
        var exposed = new Growth(Exposure.Of(account));
        _exposed = exposed.Exposures is [] ? _exposed.Remove(loan.LoanRef) : _exposed.SetItem(loan.LoanRef, exposed);
        _growing = account?.UnearnedPrincipal(account.AsOf) is { IsPositive: true }
            ? _growing.SetItem(loan.LoanRef, exposed)
            : _growing.Remove(loan.LoanRef);
        return Keep(new(
            loan.LoanRef, loan.Status, loan.ContractAmount, loan.Duration,
            loan.StartDate is { } start ? Coarse.Month(start) : null, loan.RepaidAmount, loan.OutstandingPrincipal,
            loan.Bucket));
    }

    private LoanRow[] Keep(LoanRow row)
    {
        if (_today is { } today && _growing.TryGetValue(row.LoanRef, out var growth))
            row = row with
            {
                OutstandingPrincipal = PortfolioRisk.Of(row.ContractAmount.Currency, growth.Exposures, today).Principal,
            };
        if (_hasTerms)
            row = row with
            {
                Risk = LoanRisk.Of(row.ContractAmount.Currency,
                    _exposed.GetValueOrDefault(row.LoanRef)?.Exposures ?? [], _today!.Value),
            };
        // A row that says nothing new would still say that something happened.
        var isNews = _hasBegun && _loans.GetValueOrDefault(row.LoanRef) != row;
        _loans = _loans.SetItem(row.LoanRef, row);
        return isNews ? [row] : [];
    }

    private bool IsFundedByGuest(Intent intent) =>
        intent.Status == IntentStatus.Funded && intent.ProjectKey == project && GuestId.IsOne(intent.Investor);

    /// <summary>The allow-list. Other fields would fork every book that is written again.</summary>
    private sealed record LoanRow(
        string LoanRef, LoanStatus Status, Money ContractAmount, int Duration, string? PaidOutIn, Money Repaid,
        Money OutstandingPrincipal, ArrearsBucket Bucket)
    {
        [JsonIgnore] public LoanRisk? Risk { get; init; }
    }

    private sealed record Growth(ImmutableArray<Exposure> Exposures);

    private const string CorePrefix = "investors.";
}
