using Growr.Actors.Funding;
using Growr.Features.Accounts.Delivery;

namespace Growr.Features.Funding;

/// <summary>Writes to the admins, and to the investors whom the project still owes something.</summary>
internal sealed class HealthLetters(Outbox outbox) : IHealthLetters
{
    public async Task TellAsync(TenantId tenant, FundingView account)
    {
        var senior = account.Senior!;
        var notice = senior.State switch
        {
            HealthState.Curing => Notice.TermsBroken,
            HealthState.Stopped => Notice.LendingStopped,
            HealthState.Waived => Notice.BreachWaived,
            _ => Notice.TermsKept,
        };
        var id = new CommandId($"health-{account.ProjectKey}-{notice}-{senior.Since:yyyyMMdd}");
        var owed = RepaymentPlan.Of(account, RepaymentPlan.LastDay(account, senior.Today)).Lines
            .Where(line => (line.Principal + line.Yield).IsPositive).Select(line => (line.SourceId, line.IntentId))
            .ToHashSet();
        var investors = account.Rows
            .Where(one => one.Status == FundingRowStatus.Confirmed
                && owed.Contains((one.Row.FundingId!, one.Row.IntentId)))
            .Select(one => one.Row.InvestorRef).Where(one => Ids.IsValid(one)).Distinct();
        await outbox.TellAsync(notice, null, tenant, id);
        foreach (var investor in investors)
            await outbox.TellAsync(notice, new(investor!), tenant, id);
    }
}
