using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using Growr.Actors.Books;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Features.Loans;
using Growr.Features.Registers;

namespace Growr.Features.Funding;

/// <summary>
/// What a project's loans mean for its capital. It comes from the book of loans, which every member of a cluster can
/// read, and which has the loans that ended under earlier releases, too.
/// </summary>
internal sealed class FundedLoans(GrowrNode node)
{
    private static readonly ConditionalWeakTable<TenantBooks, BookTable<LoanPosition>> Tables = [];

    public async Task<IReadOnlyList<LoanPosition>> PositionsAsync(
        TenantId tenant, ProjectKey project)
    {
        var (books, prefix) = (node.BooksOf(tenant), BookKeys.Loan(project, ""));
        await books.CaughtUpIfHereAsync();
        var table = Tables.GetValue(books, key =>
            new(() => key.Read("loans"), BookKeys.AllLoans, row => PositionOf(row, key)));
        return [.. table.Rows().Where(one => one.Key.StartsWith(prefix, StringComparison.Ordinal))
            .Select(one => one.Value)];
    }

    public async Task<LoanSums> SumsAsync(TenantId tenant, FundingView account) =>
        LoanPosition.Sum(
            await PositionsAsync(tenant, account.ProjectKey), account.Currency, await node.TodayAsync(tenant));

    /// <summary>A loan with the deposit that the losses of its project have left.</summary>
    public async Task<LoanView> WithDepositLeftAsync(LoanView loan)
    {
        if (!loan.RiskDeposit.IsPositive) return loan;
        var loans = await PositionsAsync(loan.OrganizationId, loan.ProjectKey);
        var left = RiskDeposits.Left(loans, loan.RiskDeposit.Currency).GetValueOrDefault(loan.Key, loan.RiskDeposit);
        return loan with { RiskDeposit = left };
    }

    /// <summary>Whether either side still owes money for one of some loans that are over.</summary>
    public async Task<bool> IsAnyUnsettledAsync(IEnumerable<LoanView> loans) =>
        (await Task.WhenAll(loans.Select(WithDepositLeftAsync))).Any(LoanLookup.IsUnsettled);

    /// <summary>The plan with everything that is known today.</summary>
    public async Task<RepaymentPlan> PlanAsync(TenantId tenant, FundingView account)
    {
        var loans = await SumsAsync(tenant, account);
        return RepaymentPlan.Of(account, RepaymentPlan.LastDay(account, loans.On), loans);
    }

    private static LoanPosition PositionOf(JsonObject row, TenantBooks books)
    {
        var (key, currency) = (new LoanKey(row.Text("key")), Currency.Parse(row.Text("currency")));
        var (none, deposit) = (Money.Zero(currency), row.Amount("riskDeposit", currency));
        var returned = (row["returns"] as JsonArray ?? []).OfType<JsonObject>()
            .Where(one => one.Text("direction") == "DEPOSIT_RETURN" && !one["isReversed"]!.GetValue<bool>())
            .Aggregate(none, (sum, one) => sum + one.Amount("amount", currency));
        // Only the loan's first event has the version of its agreement.
        var isShared = (deposit + returned).IsPositive
            && books.Read("loans").Rows(BookKeys.LoanEvents(key), limit: 1).Single()
                .Value["data"]!["agreementVersion"] is not null;
        return new(key, row.Code<LoanStatus>("status"), row["opening"] is null
            ? row.Amount("payoutAmount", currency) : none,
            row.Amount("outstandingPrincipal", currency),
            row.Amount("contractAmount", currency).Share(RateE4.Parse(row.Text("cashBackRate")), RoundingMode.Down),
            row.Amount("cashBackDue", currency), deposit, returned, isShared);
    }
}
