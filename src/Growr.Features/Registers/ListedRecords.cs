using System.Runtime.CompilerServices;
using Akka.Actor;
using Growr.Actors.Books;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Registers;

/// <summary>
/// Loans and payments for lists, from the states that the books keep in memory. Entities are asked only while those
/// states are far behind: after a start or a large import. The caller checks who may see what.
/// </summary>
internal sealed class ListedRecords(Call call, JournalFold? states)
{
    // A loan is computed once for each of its states and days, and forgotten with the state.
    private static readonly ConditionalWeakTable<Loan, Tuple<DateOnly?, LoanView?>> Views = [];

    private readonly DateOnly? _today = (states?.StateOf(BusinessDay.IdOf(call.Tenant)) as BusinessDay)?.On;

    public static async Task<ListedRecords> OfAsync(Call call) =>
        new(call, await call.Books.StatesAsync(waitsForBacklog: false));

    /// <summary>All loans of the caller's organization, in no order.</summary>
    /// <exception cref="AskTimeoutException">The books are not up to date; ask again.</exception>
    public static async Task<IEnumerable<LoanView>> AllLoansAsync(Call call)
    {
        var states = await call.Books.StatesAsync(waitsForBacklog: true)
            ?? throw new AskTimeoutException("The books cannot be brought up to date at the moment.");
        return states.All<Loan>().Select(new ListedRecords(call, states).ViewOf).OfType<LoanView>();
    }

    public Task<LoanView?> LoanAsync(LoanKey key) => states is null
        ? call.FindAnyLoanAsync(key)
        : Task.FromResult(states.StateOf(LendingGateway.IdOf(call.Tenant, key)) is Loan loan ? ViewOf(loan) : null);

    public Task<PaymentView?> PaymentAsync(PaymentKey key)
    {
        var id = PaymentGateway.IdOf(call.Tenant, key);
        return states is null
            ? call.Node.Payments.Find(call.Tenant, key)
            : Task.FromResult(
                (states.StateOf(id) as Payment)?.Answer(new PaymentQueries.GetPayment(id)) as PaymentView);
    }

    /// <summary>A loan on a day, whoever may see it.</summary>
    public static LoanView? ViewOn(Loan loan, DateOnly? today)
    {
        if (!Views.TryGetValue(loan, out var known) || known.Item1 != today)
            Views.AddOrUpdate(
                loan, known = new(today, loan.Answer(new LoanQueries.GetLoan(loan.Id) { On = today }) as LoanView));
        return known.Item2;
    }

    private LoanView? ViewOf(Loan loan) => ViewOn(loan, _today) is { } view ? call.Seen(view) : null;
}
