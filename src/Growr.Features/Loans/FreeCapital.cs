using Growr.Actors.Funding;

namespace Growr.Features.Loans;

/// <summary>What a project can lend without the cash that is due for cash-back or the debt for costs.</summary>
internal sealed class FreeCapital(GrowrNode node)
{
    private readonly List<Approval> _underWay = [];

    /// <summary>
    /// Begins an approval, which the caller disposes once its payout is reserved or refused. The account does not know
    /// the cash-back, so approvals under way count against what is free. One that does not fit waits for their outcome.
    /// </summary>
    public async Task<Approval> BeginAsync(TenantId tenant, ProjectKey project, Money payout)
    {
        var own = new Approval(tenant, project, payout);
        List<Approval> ahead;
        lock (_underWay)
        {
            _underWay.RemoveAll(approval => approval.Ended.IsCompleted);
            ahead = _underWay.FindAll(other =>
                (other.Tenant, other.Project, other.Payout.Currency) == (tenant, project, payout.Currency));
            _underWay.Add(own);
        }
        try
        {
            await node.Get<ICostRepayment>().RepayAsync(tenant);
            own.FreeIfShort =
                await ShortOfAsync(own, ahead.Sum(other => (decimal)Math.Max(0, other.Payout.MinorUnits)));
            if (own.FreeIfShort is null || ahead is [])
                return own;
            await Task.WhenAll(ahead.Select(other => other.Ended));
            own.FreeIfShort = await ShortOfAsync(own, aheadMinorUnits: 0);
            return own;
        }
        catch
        {
            own.Dispose();
            throw;
        }
    }

    private async Task<Money?> ShortOfAsync(Approval approval, decimal aheadMinorUnits)
    {
        var (tenant, project, payout) = approval;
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

    public sealed record Approval(TenantId Tenant, ProjectKey Project, Money Payout) : IDisposable
    {
        private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

        /// <summary>What is free if that is less than the payout; otherwise null.</summary>
        public Money? FreeIfShort { get; set; }

        public Task Ended => _ended.Task;

        public void Dispose() => _ended.TrySetResult();
    }
}
