using Growr.Features.Core.Store;
using Growr.Features.Rails.Watching;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Spending;

/// <summary>
/// A wallet can confirm a payout by its hash, and list it without one. That is one payment, so the entry of the list is
/// set aside. Each payout explains one entry, and only until the list shows its hash after all.
/// </summary>
internal sealed class SpendCopies(AccountsStore store)
{
    /// <returns>Whether a spend has changed.</returns>
    public Task<bool> MatchAsync(SpendingRail rail) => store.DoAsync(async db =>
    {
        var (tenant, provider) = (rail.Tenant.Value, rail.Kind.Name);
        var spends = db.Spends.Where(row => row.TenantId == tenant && row.Provider == provider);
        var answered = spends.Where(row => row.Origin == SpendOrigin.Answer && !row.IsGone);
        var unexplained = await spends.Where(row => row.Origin == SpendOrigin.ListWithoutHash && row.Confirmations > 0
                && row.State <= SpendState.Unknown && !answered.Any(own => own.Proof == row.CopyOf))
            .OrderBy(row => row.At).ToListAsync();
        var payouts = unexplained is [] ? [] : await (
            from own in answered.Where(row => !spends.Any(copy => copy.CopyOf == row.Proof))
            join payout in db.WalletPayouts on own.TenantId equals payout.TenantId
            where payout.Marks.Contains(own.Proof)
            orderby own.ChangedAt
            select new { Spend = own, OrderedAt = payout.At }).ToListAsync();
        foreach (var entry in unexplained)
        {
            var own = payouts.Find(one => one.Spend.Units == entry.Units
                && one.OrderedAt - ClockMargin <= entry.At && entry.At <= one.Spend.ChangedAt + ClockMargin)?.Spend;
            payouts.RemoveAll(one => one.Spend == own);
            if (entry.CopyOf != own?.Proof)
                Link(entry, own);
        }
        return db.ChangeTracker.HasChanges();
    });

    private static void Link(SpendRow entry, SpendRow? own)
    {
        (entry.CopyOf, entry.IsGone) = (own?.Proof, own is not null);
        entry.Reopen();
        if (own is not { Confirmations: 0 })
            return;
        own.FeeSat = entry.FeeSat;
        own.Reopen();
    }

    private static readonly TimeSpan ClockMargin = TimeSpan.FromMinutes(10);
}
