using Growr.Actors.Funding;

namespace Growr.Features.Loans;

/// <summary>What a project can lend without the cash that is due for cash-back or the debt for costs.</summary>
internal sealed class FreeCapital(GrowrNode node)
{
    private readonly List<Approval> _underWay = [];

    /// <summary>
    /// Runs an approval. The account does not know the cash-back, so approvals that are under way count against what
    /// is free. One that does not fit beside them waits for their outcome.
    /// </summary>
    /// <param name="tenant">The lender.</param>
    /// <param name="project">The project.</param>
    /// <param name="payout">What the approval reserves.</param>
    /// <param name="decide">Gets what is free if that is less than the payout, or else null.</param>
    public async Task<T> ApproveAsync<T>(
        TenantId tenant, ProjectKey project, Money payout, Func<Money?, Task<T>> decide)
    {
        var own = new Approval(tenant, project, payout, new(TaskCreationOptions.RunContinuationsAsynchronously));
        List<Approval> ahead;
        lock (_underWay)
        {
            ahead = _underWay.FindAll(one =>
                (one.Tenant, one.Project, one.Payout.Currency) == (tenant, project, payout.Currency));
            _underWay.Add(own);
        }
        try
        {
            await node.Get<ICostRepayment>().RepayAsync(tenant);
            var free = await ShortOfAsync(own, ahead.Sum(one => (decimal)Math.Max(0, one.Payout.MinorUnits)));
            if (free is null || ahead is [])
                return await decide(free);
            await Task.WhenAll(ahead.Select(one => one.Ended.Task));
            return await decide(await ShortOfAsync(own, aheadMinorUnits: 0));
        }
        finally
        {
            lock (_underWay) _underWay.Remove(own);
            own.Ended.SetResult();
        }
    }

    private async Task<Money?> ShortOfAsync(Approval approval, decimal aheadMinorUnits)
    {
        var (tenant, project, payout, _) = approval;
        if (await node.Funding.Find(tenant, project) is not { } account)
            return Money.Zero(payout.Currency);
        // Cash-back is far below half of all money that has come in, which spares most applications the loans' sums.
        var came = account.Rows.Where(one => one.Row.PaymentType == FundingDirection.Incoming)
            .Sum(one => (decimal)one.Row.Amount.MinorUnits) + (account.ImportedBack?.MinorUnits ?? 0);
        if ((account.FreeToLend() - payout).MinorUnits - aheadMinorUnits > came / 2)
            return null;
        var cashBack = (await ProjectCapital.OfAsync(node, tenant, project)).SumsIn(account.Currency, default).CashBack;
        // Income covers cash-back first.
        var free = (account with { Income = account.Income - cashBack }).FreeToLend();
        return (free - payout).MinorUnits < aheadMinorUnits ? free : null;
    }

    private sealed record Approval(TenantId Tenant, ProjectKey Project, Money Payout, TaskCompletionSource Ended);
}
