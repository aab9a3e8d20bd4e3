using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Host.Node;
using Growr.Host.UseCases.Loans;
using Growr.Host.UseCases.Registers;

namespace Growr.Host.UseCases.Funding;

/// <summary>
/// What a project's loans mean for its capital. It comes from the book of loans, which every member of a cluster can
/// read, and which has the loans that ended under earlier releases, too.
/// </summary>
internal static class FundedLoans
{
    private static readonly ConditionalWeakTable<TenantBooks, BookTable<LoanPosition>> Tables = [];

    public static async Task<IReadOnlyList<LoanPosition>> PositionsAsync(
        this LendingDesk desk, TenantId tenant, ProjectKey project)
    {
        var (books, prefix) = (desk.Node.BooksOf(tenant), BookKeys.Loan(project, ""));
        await books.CaughtUpIfHereAsync();
        var table = Tables.GetValue(books, key =>
            new(() => key.Read("loans"), BookKeys.AllLoans, row => PositionOf(row, key)));
        return [.. table.Rows().Where(one => one.Key.StartsWith(prefix, StringComparison.Ordinal))
            .Select(one => one.Value)];
    }

    public static async Task<LoanSums> SumsAsync(this LendingDesk desk, TenantId tenant, FundingView account) =>
        LoanPosition.Sum(
            await desk.PositionsAsync(tenant, account.ProjectKey), account.Currency, await desk.TodayAsync(tenant));

    /// <summary>A loan with the deposit that the losses of its project have left.</summary>
    public static async Task<LoanView> WithDepositLeftAsync(this LendingDesk desk, LoanView loan)
    {
        if (!loan.RiskDeposit.IsPositive) return loan;
        var loans = await desk.PositionsAsync(loan.OrganizationId, loan.ProjectKey);
        var left = RiskDeposits.Left(loans, loan.RiskDeposit.Currency).GetValueOrDefault(loan.Key, loan.RiskDeposit);
        return loan with { RiskDeposit = left };
    }

    /// <summary>Whether either side still owes money for one of some loans that are over.</summary>
    public static async Task<bool> IsAnyUnsettledAsync(this LendingDesk desk, IEnumerable<LoanView> loans) =>
        (await Task.WhenAll(loans.Select(desk.WithDepositLeftAsync))).Any(LendingDesk.IsUnsettled);

    /// <summary>The plan with everything that is known today.</summary>
    public static async Task<RepaymentPlan> PlanAsync(this LendingDesk desk, TenantId tenant, FundingView account)
    {
        var loans = await desk.SumsAsync(tenant, account);
        return RepaymentPlan.Of(account, RepaymentPlan.LastDay(account, loans.On), loans);
    }

    /// <summary>Gives the account the deposits that cover its losses now. Call it before money leaves.</summary>
    public static async Task<LoanSums> UseDepositsAsync(this Call call, FundingView account)
    {
        var loans = await call.Lending.SumsAsync(call.Tenant, account);
        var id = new CommandId($"deposits:{account.Version}:{loans.DepositsUsed.MinorUnits}:{loans.On.DayNumber}");
        if (loans.DepositsUsed != (account.DepositsUsed ?? Money.Zero(account.Currency)))
            (await call.Node.Funding.Send(new FundingCommands.UseDeposits(
                call.FundsOf(account.ProjectKey), id, ActorId.System, loans.DepositsUsed, loans.On))).OrThrow();
        return loans;
    }

    /// <exception cref="RefusedError">The project has not ended, or its losses have left less.</exception>
    public static async Task CheckDepositReturnAsync(this Call call, LoanView loan, Money amount)
    {
        if (!loan.RiskDeposit.IsPositive) return;
        var account = (await call.Node.Funding.Find(call.Tenant, loan.ProjectKey))!;
        // The loan's last payment may not be in the book yet.
        await call.Books.RequireShownAsync(LendingGateway.IdOf(call.Tenant, loan.Key), loan.Version);
        var loans = await call.Lending.PositionsAsync(call.Tenant, loan.ProjectKey);
        if (RiskDeposits.ReturnFault(loans, loan.Key, amount, account.IsClosed) is { } fault)
            throw new RefusedError(fault);
        await call.UseDepositsAsync(account);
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
