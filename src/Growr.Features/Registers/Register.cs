using System.Collections.Concurrent;
using System.Collections.Immutable;
using Growr.Actors.Books;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Registers;

/// <summary>
/// What one organization's office looks things up in: its loans, payments and people, in memory and always as the books
/// and tables have them. So that a list can be searched, sorted and counted without asking each loan.
/// </summary>
internal sealed class Register(GrowrNode node, MemberChanges changes, NameSearch search, TenantId tenant)
{
    private readonly BookTable<LoanEntry> _loans = new(
        () => node.BooksOf(tenant).Read("loans"),
        BookKeys.AllLoans,
        LoanEntry.Of
    );
    private readonly BookTable<PaymentEntry> _payments = new(
        () => node.BooksOf(tenant).Read("payments"),
        BookKeys.AllPayments,
        PaymentEntry.Of
    );
    private readonly BookTable<DeclinedEntry> _declined = new(
        () => node.BooksOf(tenant).Read("loans"),
        BookKeys.AllDeclined,
        DeclinedEntry.Of
    );
    private readonly People _people = new(tenant, changes);
    private readonly ConcurrentDictionary<string, ActorId?> _owners = [];

    public TenantId Tenant => tenant;

    /// <summary>What was asked for in declined applications that were looked at.</summary>
    public ConcurrentDictionary<LoanKey, ApplicationView?> Applications { get; } = [];

    /// <summary>All loans, in the order of their book.</summary>
    public async Task<IReadOnlyDictionary<string, LoanEntry>> LoansAsync()
    {
        await node.BooksOf(tenant).CaughtUpAsync();
        return _loans.Rows();
    }

    /// <summary>Some loans with the lateness and penalties of today, as each loan itself shows them.</summary>
    public async Task<Dictionary<string, LoanEntry>> LoansTodayAsync(Func<LoanEntry, bool> isWanted)
    {
        var loans = (await LoansAsync()).Where(one => isWanted(one.Value)).ToDictionary();
        var today = await node.Dates.OfAsync(tenant);
        var aged = loans.Where(one => one.Value.AgesBy(today)).ToList();
        var states = aged.Count == 0 ? null : await node.BooksOf(tenant).StatesAsync(waitsForBacklog: false);
        var views = await Task.WhenAll(aged.Select(async one =>
            states?.StateOf(LendingGateway.IdOf(tenant, one.Value.Key)) is Loan loan
                ? ListedRecords.ViewOn(loan, today)
                : await node.Lending.Find(tenant, one.Value.Key, today)));
        foreach (var ((row, entry), view) in aged.Zip(views))
            loans[row] = view is null ? entry : entry.With(view);
        return loans;
    }

    /// <summary>All payments, in the order of their book.</summary>
    public async Task<IReadOnlyDictionary<string, PaymentEntry>> PaymentsAsync()
    {
        await node.BooksOf(tenant).CaughtUpAsync();
        return _payments.Rows();
    }

    /// <summary>All applications that came to nothing, in the order of their book.</summary>
    public async Task<IReadOnlyDictionary<string, DeclinedEntry>> DeclinedAsync()
    {
        await node.BooksOf(tenant).CaughtUpAsync();
        return _declined.Rows();
    }

    /// <summary>Everybody of the organization.</summary>
    public Task<IReadOnlyDictionary<ActorId, PersonEntry>> PeopleAsync() => _people.AllAsync();

    /// <summary>The borrowers behind names in projects. Who has erased her record is not among them.</summary>
    public async Task<IReadOnlyDictionary<string, PersonEntry>> BorrowersAsync(IEnumerable<string> subjectDids)
    {
        var names = subjectDids.ToHashSet();
        if (names.Count == 0)
            return ImmutableDictionary<string, PersonEntry>.Empty;
        var missing = names.Where(name => !_owners.ContainsKey(name)).ToList();
        if (missing.Count > 0)
            foreach (var (name, owner) in await search.OwnersAsync(tenant, missing))
                _owners[name] = owner;
        var (people, found) = (await PeopleAsync(), new Dictionary<string, PersonEntry>(names.Count));
        foreach (var name in names)
            if (
                _owners.GetValueOrDefault(name) is { } owner
                && people.TryGetValue(owner, out var person)
                && person.Status is not (UserStatus.Erased or UserStatus.Left)
            )
                found[name] = person;
        return found;
    }
}
