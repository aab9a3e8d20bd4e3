using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;

namespace Growr.Node.Tenancy;

/// <summary>
/// Finds the money that would be forgotten with an organization. It reads the journal, because books can be late or
/// out of service.
/// </summary>
internal sealed class OpenBusiness(TenantId tenant, JournalReader journal)
{
    private readonly JournalFold _fold = new(new Dictionary<string, JournalFold.Kind>
    {
        [EntityKinds.Loans] = JournalFold.Kind.Of<Loan, ILoanCommand, ILoanEvent>(),
        [EntityKinds.Funding] = JournalFold.Kind.Of<FundingAccount, IFundingCommand, IFundingEvent>(),
    });

    private readonly Dictionary<EntityId, object> _states = [];
    private long _offset;

    /// <summary>Reads the events that were stored since the last call.</summary>
    /// <returns>ILLEGAL_STATE with what is open; null if nothing is.</returns>
    public Refusal? Find(DateOnly today)
    {
        for (; journal.Read(tenant, _offset, EventsPerRead) is [.., var last] events; _offset = last.Offset)
            foreach (var stored in events.Where(one => one.Entity.Kind is EntityKinds.Loans or EntityKinds.Funding))
                _states[stored.Entity] = _fold.Next(stored.Entity, stored.Seq, stored.Event, stored.Offset)!.State;
        var views = _states.Select(one => ViewOf(one.Key, one.Value)).ToList();
        var (loans, accounts) = (views.OfType<LoanView>(), views.OfType<FundingView>());
        var positions = loans.ToLookup(loan => loan.ProjectKey, LoanPosition.Of);
        var closed = accounts.Where(account => account.IsClosed).ToDictionary(
            account => account.ProjectKey,
            account => (account, Deposits: RiskDeposits.Left([.. positions[account.ProjectKey]], account.Currency)));
        var running = loans.Count(IsOpen);
        var owing = accounts.Count(account => OwesCapital(account, [.. positions[account.ProjectKey]], today));
        var returning = loans.Count(loan => loan.CreditBalance.IsPositive
            || (closed.TryGetValue(loan.ProjectKey, out var ended)
                ? IsOwedAfterClosing(loan, ended.account, ended.Deposits[loan.Key])
                : loan.Status == LoanStatus.Repaid && (loan.CashBackDue + loan.RiskDeposit).IsPositive));
        (int Count, string Words)[] found =
        [
            (running, $"open loans: {running}"),
            (returning, $"loans with money to return: {returning}"),
            (owing, $"projects that owe capital: {owing}"),
        ];
        var open = string.Join(", ", found.Where(one => one.Count > 0).Select(one => one.Words));
        return open.Length == 0
            ? null
            : new Refusal(Codes.IllegalState,
                $"The organization cannot be deleted yet ({(Phrase)open}). Resume it, so that its admins can "
                + $"settle them.");
    }

    private static object ViewOf(EntityId id, object state) =>
        state is Loan loan
            ? loan.Answer(new LoanQueries.GetLoan(id))
            : ((FundingAccount)state).Answer(new FundingQueries.GetFunding(id));

    private static bool IsOpen(LoanView loan) =>
        loan.Status is not (LoanStatus.Repaid or LoanStatus.Cancelled or LoanStatus.WrittenOff);

    private static bool IsOwedAfterClosing(LoanView loan, FundingView account, Money depositLeft) =>
        depositLeft.IsPositive || (loan.CashBackDue.IsPositive && loan.CashBackDue <= account.Available
            + account.Income);

    // What a closed project has lost is never paid; the cash that it still has is.
    private static bool OwesCapital(FundingView account, IReadOnlyList<LoanPosition> loans, DateOnly today) =>
        account.Rows.Any(row => row.Status is FundingRowStatus.Detected or FundingRowStatus.Unmatched)
        || RepaymentPlan.Of(account, RepaymentPlan.LastDay(account, today),
            LoanPosition.Sum(loans, account.Currency, today))
            .Lines.Any(line => ((line.Principal + line.Yield).IsPositive
                || (line.IntentId is not null && line.YieldNow.IsPositive))
                && (!account.IsClosed || (line.PrincipalNow + line.YieldNow).IsPositive));

    private const int EventsPerRead = 1_000;
}
