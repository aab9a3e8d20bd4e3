using Growr.Actors.Funding;
using Growr.Actors.Projects;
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
        await outbox.TellAsync(notice, null, tenant, id);
        foreach (var investor in InvestorsOf(account, _ => true))
            await outbox.TellAsync(notice, investor, tenant, id);
    }

    /// <summary>The contracts let two admins pay junior capital during a breach, at the senior investors' risk.
    /// </summary>
    public static async Task TellOfRefundAsync(Call call, FundingView account, FundingRow refund)
    {
        if (account.Senior is not { State: not HealthState.Good } || account.IsSenior(refund.FundingId))
            return;
        foreach (var investor in InvestorsOf(account, line => line.Tranche == Tranche.Senior))
            await call.Get<Outbox>().TellAsync(Notice.JuniorPaid, investor, call.Tenant, call.Command);
    }

    private static IEnumerable<ActorId> InvestorsOf(FundingView account, Func<RepaymentLine, bool> isMeant)
    {
        var owed = RepaymentPlan.Of(account, RepaymentPlan.LastDay(account, account.Senior!.Today)).Lines.Where(isMeant)
            .Where(line => (line.Principal + line.Yield).IsPositive).Select(line => (line.SourceId, line.IntentId))
            .ToHashSet();
        return account.Rows
            .Where(one => one.Status == FundingRowStatus.Confirmed
                && owed.Contains((one.Row.FundingId!, one.Row.IntentId)))
            .Select(one => one.Row.InvestorRef).Where(one => Ids.IsValid(one)).Distinct()
            .Select(one => new ActorId(one!));
    }
}
