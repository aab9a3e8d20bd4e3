using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Node.Lists;

namespace Growr.Node.Tenancy;

/// <summary>
/// Finds the money that would be forgotten with an organization. It reads the journal, because books can be late or
/// out of service.
/// </summary>
internal sealed class OpenBusiness(TenantId tenant, JournalReader journal)
{
    private readonly Dictionary<LoanKey, KeptLoan> _loans = [];
    private readonly Dictionary<EntityId, FundingAccount> _accounts = [];
    private long _offset;

    /// <summary>Reads the events that were stored since the last call.</summary>
    /// <returns>ILLEGAL_STATE with what is open; null if nothing is.</returns>
    public Refusal? Find(DateOnly today)
    {
        ReadOn();
        var (loans, accounts) = (_loans.Values, _accounts
            .Select(one => one.Value.Answer(new FundingQueries.GetFunding(one.Key))).OfType<FundingView>().ToList());
        var positions = loans.ToLookup(loan => loan.ProjectKey, loan => loan.Position);
        var closed = accounts.Where(account => account.IsClosed).ToDictionary(
            account => account.ProjectKey,
            account => (account, Deposits: RiskDeposits.Left([.. positions[account.ProjectKey]], account.Currency)));
        var running = loans.Count(loan => IsOpen(loan.Position));
        var owing = accounts.Count(account => OwesCapital(account, [.. positions[account.ProjectKey]], today));
        var returning = loans.Count(one => one.HasCredit
            || (one.Position is var loan && closed.TryGetValue(one.ProjectKey, out var ended)
                ? IsOwedAfterClosing(loan, ended.account, ended.Deposits[loan.Key])
                : loan.Status == LoanStatus.Repaid && (loan.CashBackDue + loan.Deposit).IsPositive));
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

    private void ReadOn()
    {
        (var changed, _offset) = LoanReplay.ChangedAfter(journal, tenant, _offset, other =>
        {
            if (other is { Entity: var id, Event: IFundingEvent happened })
                _accounts[id] = (_accounts.GetValueOrDefault(id) ?? FundingAccount.Empty(id)).Apply(happened);
        });
        foreach (var state in LoanReplay.At(journal, changed, _offset))
            if (state.Answer(new LoanQueries.GetLoan(state.Id)) is LoanView loan)
                _loans[loan.Key] = new(loan.ProjectKey, LoanPosition.Of(loan), loan.CreditBalance.IsPositive);
    }

    private static bool IsOpen(LoanPosition loan) =>
        loan.Status is not (LoanStatus.Repaid or LoanStatus.Cancelled or LoanStatus.WrittenOff);

    private static bool IsOwedAfterClosing(LoanPosition loan, FundingView account, Money depositLeft) =>
        depositLeft.IsPositive || (loan.CashBackDue.IsPositive && loan.CashBackDue <= account.Available
            + account.Income);

    // What a closed project has lost is never paid; the cash that it still has is, and so is a debt for costs.
    private static bool OwesCapital(FundingView account, IReadOnlyList<LoanPosition> loans, DateOnly today) =>
        account.Rows.Any(row => row.Status is FundingRowStatus.Detected or FundingRowStatus.Unmatched)
        || CostDebt.PlanOf(account, RepaymentPlan.LastDay(account, today),
            LoanPosition.Sum(loans, account.Currency, today))
            .Lines.Any(line => line.CostDebt is not null || (((line.Principal + line.Yield).IsPositive
                || (MayBeInvestors(account, line) && line.YieldNow.IsPositive))
                && (!account.IsClosed || (line.PrincipalNow + line.YieldNow).IsPositive)));

    // Without the loans' history, it is not known whose profit is left.
    private static bool MayBeInvestors(FundingView account, RepaymentLine line) =>
        line.IntentId is not null || account.Rows.Any(one => one.Row is { SharesByTime: true, IntentId: not null });

    private sealed record KeptLoan(ProjectKey ProjectKey, LoanPosition Position, bool HasCredit);
}
