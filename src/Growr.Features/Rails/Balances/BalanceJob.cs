using System.Collections.Concurrent;
using Growr.Features.Core.Store;
using Growr.Features.Rails.Watching;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Balances;

/// <summary>Reads the balance of each connected wallet, and compares it with what the node has listed.</summary>
internal sealed class BalanceJob(
    GrowrNode node, Wallets wallets, AccountsStore store, WalletPolls polls, ListedMoney listed)
    : Job<PollKey>("wallet-balances")
{
    // A reading that has failed or differed is repeated after this share of the usual pause.
    private const double Sooner = 0.1;

    private static readonly TimeSpan BaselineWithin = TimeSpan.FromSeconds(20);

    private readonly ConcurrentDictionary<PollKey, DateTimeOffset> _due = [];

    public override bool IsOn => wallets.Offered is not [];

    public override async Task<IEnumerable<PollKey>> FindAsync() =>
        from row in await store.DoAsync(db => db.Wallets.Where(one => one.IsCurrent)
            .Select(one => new { one.TenantId, one.Provider, one.Number }).ToListAsync())
        join kind in wallets.Offered on row.Provider equals kind.Name
        select new PollKey(new(row.TenantId), row.Provider, kind.HasInvoices ? row.Number : 0);

    /// <summary>Reads the balance of a wallet that was just connected. A slow reading goes on afterwards.</summary>
    public async Task TakeBaselineAsync(TenantId tenant, IWatchedRail kind)
    {
        var line = (await wallets.RowsAsync(tenant, kind))
            .Find(row => kind.HasInvoices ? row.IsCurrent : row.Number == 0);
        if (line is not null && wallets.Open(wallets.Of(line)) is IHasBalance)
            await Task.WhenAny(ReadAsync(new(tenant, kind.Name, line.Number)), Task.Delay(BaselineWithin, Stopping));

        // The list comes first, because what it has yet to show would look like a difference.
        async Task ReadAsync(PollKey key)
        {
            await polls.RunNowAsync(key);
            Forget(key);
            await RunNowAsync(key);
        }
    }

    public override async Task<Next> RunAsync(PollKey key, CancellationToken stop)
    {
        if (node.Now < _due.GetValueOrDefault(key) || await ReadableAsync(key) is not var (line, basis)
            || wallets.Open(wallets.Of(line)) is not IHasBalance source)
            return Next.Done;
        _due[key] = node.Now + (source.BalanceEvery * Sooner);
        if (await CompareAsync(key, wallets.Of(line), basis, source, stop))
            _due[key] = node.Now + source.BalanceEvery;
        return Next.Done;
    }

    protected override void Forget(PollKey key) => _due.TryRemove(key, out _);

    /// <returns>False if the reading should be repeated soon.</returns>
    private async Task<bool> CompareAsync(
        PollKey key, Wallet wallet, string basis, IHasBalance source, CancellationToken stop)
    {
        var (began, before) = (node.Now, await listed.OfAsync(wallet));
        // The height is read after the sums, so that they hold nothing from a later block.
        if (await ReadableAsync(key) is not var (line, _)
            || await source.BalanceAsync(await AddressesAsync(key), line.Height, stop) is not { Count: > 0 } balances)
            return false;
        await polls.RunNowAsync(key);
        if (source.IsBehind)
            return false;
        var after = await listed.OfAsync(wallet);
        return (await ReadableAsync(key))?.Basis == basis && await store.DoAsync(async db =>
        {
            var isSure = true;
            foreach (var (token, digits, _) in wallet.Kind.Tokens.Where(one => balances.ContainsKey(one.Name)))
            {
                var row = await db.BalanceAsync(key.Tenant, key.Provider, token, digits);
                var late = await ListedMoney.LateAsync(db, row);
                row.Note(basis, new(balances[token], began, before[token], after[token], late));
                isSure &= !row.IsInDoubt;
            }
            return isSure;
        });
    }

    /// <summary>The row that is polled and its <see cref="BalanceRow.Basis"/>; null while its list may have gaps.
    /// </summary>
    private async Task<(WalletRow Line, string Basis)?> ReadableAsync(PollKey key)
    {
        var rows = await wallets.RowsAsync(key.Tenant, wallets.Named(key.Provider)!);
        return rows.Find(row => row.Number == key.Number && (row.IsCurrent || row.Number == 0))
            is { Cursor: not null, Trouble: null, IsPaused: false, IsReadAgain: false } line
            ? (line, $"{line.Number} {rows.Count} {line.Since.ToUnixTimeMilliseconds()}")
            : null;
    }

    private Task<List<string>> AddressesAsync(PollKey key) => store.DoAsync(db => db.Places
        .Where(row => row.TenantId == key.Tenant.Value && row.Provider == key.Provider && row.KeyId != null
            && (row.Number == 0 || row.Owner != null || row.IsPaid))
        .Select(row => row.Place).ToListAsync());
}
