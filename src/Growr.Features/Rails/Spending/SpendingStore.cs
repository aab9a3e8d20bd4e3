using System.Linq.Expressions;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Rails.Watching;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Spending;

/// <summary>One rail of one organization, with all the wallets that it has had there.</summary>
internal sealed record SpendingRail(TenantId Tenant, IWatchedRail Kind) : ITenantKey
{
    public override string ToString() => $"{Tenant}/{Kind.Name}";
}

/// <summary>A payout as its events have it, with its row.</summary>
internal sealed record KnownPayout(PayoutRow Row, WalletPayoutView View)
{
    public EntityId Id => Row.Entity();

    /// <summary>The spends that stand, from this payout's side.</summary>
    public List<SeenSpend> Sees(IWatchedRail kind, IEnumerable<SpendRow> spends) =>
    [
        .. from spend in spends
           where !spend.IsGone
           let isUnseen = MayHavePaidUnseen(spend)
           let isToTarget = spend.Target == Row.Target
           // What displaces a payout must be as deep as the payout would have had to be.
           let atStake = isToTarget || View.Drafts.IsEmpty ? spend.Tokens() : View.Drafts[0].Tokens
           select new SeenSpend(spend.Proof, spend.Tokens(), [.. spend.Coins()], spend.FeeSat, spend.At,
               isToTarget || isUnseen,
               spend.Confirmations >= kind.ConfirmationsFor(atStake.Token, atStake.Units),
               spend.State is SpendState.None or SpendState.Unknown || spend.PayoutKey == Row.Key || isUnseen),
    ];

    // Its coins have left in pruned blocks. Ending it as failed would let it be paid again, so admins decide.
    private bool MayHavePaidUnseen(SpendRow spend) =>
        spend.IsStandIn() && View.Drafts.Any(draft => draft.Inputs.Intersect(spend.Coins()).Any());
}

/// <summary>Reads and writes the rows of payouts and spends.</summary>
internal sealed class SpendingStore(GrowrNode node, AccountsStore store, AccountKeys keys)
{
    public string HashOf(TenantId tenant, string target) => HashOf(keys.Of(tenant), tenant, target);

    public static string HashOf(OrganizationKeys keys, TenantId tenant, string target) =>
        target is "" ? "" : keys.Lookup($"payout target {tenant}", target);

    public Task<List<PayoutRow>> RowsAsync(SpendingRail rail, Expression<Func<PayoutRow, bool>> which)
    {
        var (tenant, provider) = (rail.Tenant.Value, rail.Kind.Name);
        return store.DoAsync(db => db.WalletPayouts.AsNoTracking()
            .Where(row => row.TenantId == tenant && row.Provider == provider).Where(which).OrderBy(row => row.At)
            .ToListAsync());
    }

    public async Task<List<KnownPayout>> PayoutsAsync(SpendingRail rail, Expression<Func<PayoutRow, bool>> which) =>
        await OfAsync(await RowsAsync(rail, which));

    /// <summary>Leaves out rows whose order was refused.</summary>
    public async Task<List<KnownPayout>> OfAsync(IEnumerable<PayoutRow> rows) =>
    [
        .. (await Task.WhenAll(rows.Select(async row =>
            await node.Entities.Query<WalletPayoutView>(new GetWalletPayout(row.Entity())) is { } view
                ? new KnownPayout(row, view)
                : null))).OfType<KnownPayout>(),
    ];

    public async Task<KnownPayout?> FindAsync(TenantId tenant, PaymentKey key) =>
        await store.DoAsync(db => db.WalletPayouts.FindAsync(tenant.Value, key.Value).AsTask()) is { } row
            ? (await OfAsync([row])).SingleOrDefault()
            : null;

    public Task<List<SpendRow>> SpendsAsync(SpendingRail rail, Expression<Func<SpendRow, bool>> which)
    {
        var (tenant, provider) = (rail.Tenant.Value, rail.Kind.Name);
        return store.DoAsync(db => db.Spends.AsNoTracking()
            .Where(row => row.TenantId == tenant && row.Provider == provider).Where(which).OrderBy(row => row.At)
            .ToListAsync());
    }

    /// <summary>All spends that can concern some payouts, and those that nothing explains.</summary>
    public Task<List<SpendRow>> AroundAsync(SpendingRail rail, IReadOnlyCollection<PayoutRow> payouts)
    {
        // The day is for clocks that differ.
        var since = payouts.Select(row => row.At).Append(node.Now).Min().AddDays(-1);
        var own = payouts.Select(row => row.Key).ToList();
        return SpendsAsync(rail, row => row.IsNew || row.State == SpendState.Unknown || row.ChangedAt >= since
            || own.Contains(row.PayoutKey!));
    }

    /// <summary>Call it before a payout changes, so that rounds and spends find it also after a crash.</summary>
    public Task ListAsync(PayoutRow payout, PayoutDraft? draft = null) => store.DoAsync(async db =>
    {
        var row = await db.WalletPayouts.FindAsync(payout.TenantId, payout.Key) ?? db.WalletPayouts.Add(payout).Entity;
        string[] marks = draft is null ? [] : [.. draft.Inputs, draft.Proof ?? row.Target];
        row.Marks += string.Concat(marks.Except(row.Marks.Split(' ')).Select(mark => $"{mark} "));
        (row.IsListed, row.ChangedAt) = (true, node.Now);
        return true;
    });

    public Task NoteWhyAsync(PayoutRow payout, string? why) => store.DoAsync(async db =>
        (await db.WalletPayouts.FindAsync(payout.TenantId, payout.Key))!.Why = why);

    /// <summary>Has the spends of a transaction compared again.</summary>
    /// <returns>The names of their rails.</returns>
    public Task<List<string>> ReopenAsync(TenantId tenant, string hash) => store.DoAsync(async db =>
    {
        var spends = await db.Spends.Where(row => row.TenantId == tenant.Value && row.Proof.Contains(hash))
            .ToListAsync();
        spends.ForEach(row => row.Reopen());
        return spends.ConvertAll(row => row.Provider);
    });

    /// <summary>Stores what a rail says of money that has left.</summary>
    /// <returns>Whether any of it was news.</returns>
    public Task<bool> NoteAsync(SpendingRail rail, IReadOnlyCollection<Sighting> news) => store.DoAsync(async db =>
    {
        var (tenant, kind, now) = (rail.Tenant.Value, rail.Kind, node.Now);
        foreach (var seen in news)
        {
            var row = await db.Spends.FindAsync(tenant, kind.Name, seen.Proof) ?? db.Spends.Add(new()
            {
                TenantId = tenant,
                Provider = kind.Name,
                Proof = seen.Proof,
                At = seen.At < now ? seen.At.Value : now,
            }).Entity;
            if (row.CopyOf is not null)
                continue;
            if (seen.Origin > row.Origin)
                (row.Origin, row.IsNew, row.Version) = (seen.Origin, true, row.Version + 1);
            // A paid invoice stays paid, whatever older news comes after it.
            if (kind.HasInvoices && row.Confirmations > 0 && (seen.IsGone || seen.FeeSat <= row.FeeSat
                || seen.Confirmations == 0))
                continue;
            (row.Target, row.Token, row.Units) = (HashOf(rail.Tenant, seen.Place), seen.Token, seen.Units);
            row.Digits = kind.SeenToken(seen.Token)?.Digits ?? row.Digits;
            row.Inputs = string.Join(' ', row.Coins().Union(seen.Inputs));
            // A look-up without a proof names no fee, so that of the list stays.
            if (seen is not { Origin: SpendOrigin.Answer, FeeSat: 0 })
                row.FeeSat = seen.FeeSat;
            row.IsGone = seen.IsGone;
            row.Confirmations = seen.IsGone || seen.IsUnsure ? 0 : seen.Confirmations;
            if (db.Entry(row).State != EntityState.Unchanged)
                (row.IsNew, row.ChangedAt, row.Version) = (true, now, row.Version + 1);
        }
        return db.ChangeTracker.HasChanges();
    });
}
