using Growr.Actors.Funding;
using Growr.Node.Lists;

namespace Growr.Host.Tests.Simulation;

/// <summary>A day's end takes the loans' word for payments. At rest, that must be the account's own.</summary>
internal static class LoanCashCheck
{
    public static async Task RunAsync(Office office, DateOnly today)
    {
        var node = office.Host.Gate.Node;
        var capital = await ProjectCapital.OfAsync(node, office.Tenant, office.Project);
        var funds = FundingGateway.IdOf(office.Tenant, office.Project);
        var account = node.Journal.ReadOf([funds], long.MaxValue)
            .Aggregate(FundingAccount.Empty(funds), (state, stored) => state.Apply((IFundingEvent)stored.Event));
        var cashBack = account.CashBacks.ByPayment.Where(one => one.Value.State == CashBackState.Paid)
            .Aggregate(0m.Kes(), (sum, one) => sum + one.Value.Amount);
        var booked = new LoanCash(
            account.Balance.Disbursed, account.Balance.RepaidPrincipal + account.Balance.Collected - cashBack);
        if (capital.OutlookOn(node.Journal, cashBack.Currency, today).Moved is var told && told != booked)
            throw new FailedCheckException("the loans' cash", $"the loans have {told}, but the account has {booked}");
    }
}
