using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Rails.Providers;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails;

/// <summary>
/// Notices money that leaves the account for repayments. MTN keeps calling a repayment successful after it has taken it
/// back, so only the balance shows that. It does not show whose repayment it was, so an admin is asked to find out.
/// </summary>
internal sealed class CollectedBalance(GrowrNode node, AccountsStore store, RailRefusals refusals)
{
    public async Task CheckAsync(Rail rail, CancellationToken stop)
    {
        var askedAt = node.Now;
        if (await rail.Provider.CollectedAsync(stop) is not { IsNegative: false } balance)
            return;
        // A mark cannot hold zero.
        var units = new Mark<long>($"collected:{rail.CollectingAccount}", stored => stored - 1, value => value + 1);
        var readAt = Mark.Instant($"collected at:{rail.CollectingAccount}");
        var (before, since) = (await units.ReadAsync(store, rail.Tenant), await readAt.ReadAsync(store, rail.Tenant));
        var received = since is { } from ? await ReceivedAsync(rail, from, askedAt) : 0;
        if (balance.MinorUnits < before + received * (1 - FeeShareMax))
            await refusals.NoteAsync(rail, RefusalNote.Balance, RefusalCause.MoneyLeft);
        await store.DoAsync(async db => await units.MoveAsync(db, rail.Tenant, before, balance.MinorUnits)
            && await readAt.MoveAsync(db, rail.Tenant, since, node.Now));
    }

    /// <summary>Only money that was both requested and received between two readings is surely in their difference.
    /// </summary>
    private async Task<long> ReceivedAsync(Rail rail, DateTimeOffset from, DateTimeOffset until)
    {
        var rows = await store.DoAsync(db => db.RailItems.AsNoTracking()
            .Where(row => row.TenantId == rail.Row.TenantId && row.At > from && row.At < until).ToListAsync());
        var (items, units) = (rows.Select(row => row.Entity()).ToHashSet(), 0L);
        foreach (var id in items.Where(one => one.Kind == EntityKinds.Arrivals))
            if (await node.Entities.Query<ArrivalView>(new GetArrival(id)) is { Facts: { Code: { } code } facts }
                && facts.Provider == rail.Kind.Name && items.Contains(Expected.IdOf(rail.Tenant, code)))
                units += facts.Amount.MinorUnits;
        return units;
    }

    // A provider may take its fee out of each repayment.
    private const decimal FeeShareMax = 0.05m;
}
