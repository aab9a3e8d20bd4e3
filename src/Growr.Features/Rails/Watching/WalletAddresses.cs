using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Watching;

/// <summary>The numbered addresses of wallets: which one is next, and how far ahead they are watched.</summary>
internal sealed class WalletAddresses(GrowrNode node, Wallets wallets, AccountsStore store, RailReports reports)
{
    /// <summary>Wallets stop looking after 20 unused addresses.</summary>
    public const int GapWarnedAt = 15;

    private const int Ahead = 30, AheadAfterRestore = 1_000, GapsWithin = 1_000;

    /// <summary>An address that nobody was given, and that has had no money.</summary>
    public async Task<(string Place, int Number)> TakeAsync(Wallet wallet, Branch branch, CancellationToken stop)
    {
        var id = EntityId.Of(wallet.Tenant, AddressCounter.Kind, wallet.Keys[branch]);
        var next = (await node.Entities.Query<NextAddress>(new GetNextAddress(id)))!.Number;
        for (var number = Math.Max(next, wallet.Kind.FirstNumber); ; number++)
        {
            var place = await wallets.Open(wallet).AddressAsync(branch, number, stop);
            if (await store.DoAsync(db =>
                db.Places.AnyAsync(row => row.Place == place && (row.Owner != null || row.IsPaid), stop)))
                continue;
            var reply = await reports.SendAsync((command, by) => new TakeAddress(id, command, by, number));
            if (reply is Replies.Refused { Refusal.Code: Codes.Duplicate })
                continue;
            reply.OrThrow();
            return (place, number);
        }
    }

    /// <summary>Adds the addresses behind the last that was given or paid, for all wallets on a chain.</summary>
    public async Task LookAheadAsync(TenantId tenant, IWatchedRail kind, CancellationToken stop)
    {
        foreach (var row in await wallets.RowsAsync(tenant, kind))
        {
            var wallet = wallets.Of(row);
            foreach (var (branch, key) in wallet.Keys.OrderBy(one => one.Key).DistinctBy(one => one.Value))
            {
                var used = await LastAsync(key, places => places.Where(one => one.Owner != null || one.IsPaid));
                var (last, more) = (await LastAsync(key, places => places), new Dictionary<string, int>());
                while (++last <= used + (row.IsRestored ? AheadAfterRestore : Ahead))
                    more[await wallets.Open(wallet).AddressAsync(branch, last, stop)] = last;
                if (more.Count > 0)
                    await store.DoAsync(db => AddAsync(db, wallet, branch, more));
            }
        }
    }

    /// <summary>The longest row of addresses that were given and have had no money, among the latest.</summary>
    public async Task<int> GapAsync(Wallet wallet)
    {
        var gap = 0;
        foreach (var key in wallet.Keys.Where(one => one.Key <= Branch.Loans).Select(one => one.Value).Distinct())
        {
            var given = await LastAsync(key, places => places.Where(one => one.Owner != null));
            var before = Math.Max(-1, given - GapsWithin);
            var paid = await store.DoAsync(db => db.Places.Where(one => one.KeyId == key && one.IsPaid)
                .Where(one => one.Number > before && one.Number <= given).Select(one => one.Number).ToListAsync());
            foreach (var number in paid.Order().Append(given + 1))
                (gap, before) = (Math.Max(gap, number - before - 1), number);
        }
        return gap;
    }

    private async Task<bool> AddAsync(AccountsDb db, Wallet wallet, Branch branch, Dictionary<string, int> numbers)
    {
        var line = await db.ChangePlacesAsync(wallet.Tenant, wallet.Kind, wallet.Number, node.Now);
        var places = numbers.Keys.ToList();
        // Somebody may have typed one of them.
        var known = await db.Places
            .Where(row => places.Contains(row.Place) && row.Provider == line.Provider && row.TenantId == line.TenantId)
            .ToDictionaryAsync(row => row.Place);
        foreach (var (place, number) in numbers)
        {
            var row = known.GetValueOrDefault(place) ?? db.AddPlace(line, place);
            (row.Wallet, row.Branch, row.Number) = (wallet.Number, branch, number);
            (row.KeyId, row.AddedIn) = (wallet.Keys[branch], line.PlacesVersion);
        }
        return true;
    }

    private async Task<int> LastAsync(string key, Func<IQueryable<PlaceRow>, IQueryable<PlaceRow>> among) =>
        await store.DoAsync(db => among(db.Places.Where(row => row.KeyId == key)).OrderByDescending(row => row.Number)
            .Select(row => (int?)row.Number).FirstOrDefaultAsync()) ?? -1;
}
