using System.Collections.Concurrent;
using System.Collections.Immutable;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Host.Accounts;
using Growr.Host.Node;
using Growr.Host.Telemetry;

namespace Growr.Host.UseCases.Registers;

/// <summary>
/// What one organization's office looks things up in: its loans, payments and people, in memory and always as the books
/// and tables have them. So that a list can be searched, sorted and counted without asking each loan.
/// </summary>
internal sealed class Register(GrowrNode node, AccountServices accounts, ApiMetrics metrics, TenantId tenant)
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
    private readonly People _people = new(tenant, accounts.MemberChanges);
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
            foreach (var (name, owner) in await new NameSearch(node, accounts, metrics, tenant).OwnersAsync(missing))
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
