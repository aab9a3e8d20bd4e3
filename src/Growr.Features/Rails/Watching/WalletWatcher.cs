using System.Collections.Concurrent;
using System.Globalization;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Growr.Features.Rails.Watching;

/// <summary>
/// Runs a line for each chain and wallet of an organization, and one that books what they see. That one speaks to no
/// rail, so a silent rail delays nothing else. Without an offered rail it only raises the alarm for wallets that nobody
/// reads, and a single node that has none does not start it.
/// </summary>
internal sealed class WalletWatcher(
    GrowrNode node, Wallets wallets, AccountsStore store, WalletMetrics metrics, IServiceProvider services)
    : Worker(node, "Wallets of")
{
    /// <summary>The line that measures. No organization has such an ID.</summary>
    public const string Measuring = "all organizations";

    private const string Finding = "find";

    private readonly GrowrNode _node = node;
    private readonly ConcurrentDictionary<string, WatchLine> _lines = [];
    private readonly ConcurrentDictionary<TenantId, bool> _listening = [];

    public override IReadOnlyCollection<string> Kinds { get; } =
        [EntityKinds.Arrivals, EntityKinds.Payments, EntityKinds.Funding];

    /// <summary>Has all lines of an organization run soon, also new ones.</summary>
    public void Wake(TenantId tenant) => Wake($"{tenant}/{Finding}");

    /// <summary>Reads all rails of an organization now, or one, and books what has come.</summary>
    public async Task PollAsync(TenantId tenant, string? provider = null)
    {
        await Task.WhenAll((await LinesAsync(tenant, provider)).Select(line => RestAsync(line)));
        await RestAsync(tenant.Value, tenant);
    }

    public override async Task StartAsync(CancellationToken cancellationToken) =>
        wallets.AreInUse = await store.DoAsync(db => db.Wallets.AnyAsync(cancellationToken));

    public override Task StartedAsync(CancellationToken cancellationToken) =>
        wallets.AreInUse || _node.Settings.Member is not null
            ? base.StartedAsync(cancellationToken)
            : Task.CompletedTask;

    public override async Task<WorkerActor.Wake[]> FindAsync()
    {
        wallets.Forget(_node.Tenancy.Deletions.Has);
        var watching = await store.DoAsync(db => db.Wallets.Select(row => row.TenantId).Distinct().ToHashSetAsync());
        wallets.AreInUse |= watching.Count > 0;
        if (wallets.Offered is [])
            return wallets.AreInUse ? [new(Measuring)] : [];
        return
        [
            .. from one in _node.Organizations
               where _node.Serves(one.Id) && (watching.Contains(one.Id.Value) || !_listening.ContainsKey(one.Id))
               select new WorkerActor.Wake($"{one.Id}/{Finding}"),
            new(Measuring),
        ];
    }

    protected override async Task<TimeSpan?> RunAsync(string line, CancellationToken stop)
    {
        if (line == Measuring)
        {
            await metrics.MeasureAsync([.. wallets.Offered.Select(kind => kind.Name)]);
            return null;
        }
        var parts = line.Split('/');
        var tenant = new TenantId(parts[0]);
        if (!_node.Serves(tenant))
        {
            _lines.TryRemove(line, out _);
            _listening.TryRemove(tenant, out _);
            return null;
        }
        return await (parts switch
        {
            [_, var provider, var number] =>
                WatchAsync(line, tenant, provider, int.Parse(number, CultureInfo.InvariantCulture), stop),
            [_, Finding] => BeginAsync(tenant),
            _ => services.GetRequiredService<SightingRounds>().RunAsync(tenant, stop),
        });
    }

    private async Task<TimeSpan?> WatchAsync(
        string line, TenantId tenant, string provider, int number, CancellationToken stop)
    {
        if (await store.DoAsync(db => db.Wallets.FindAsync(tenant.Value, provider, number).AsTask())
            is not { IsPaused: false } row)
            return null;
        var (wait, hasNews) = await _lines.GetOrAdd(line, _ => ActivatorUtilities.CreateInstance<WatchLine>(services))
            .PollAsync(row, stop);
        if (hasNews)
            Wake(tenant.Value, tenant);
        return wait;
    }

    private async Task<TimeSpan?> BeginAsync(TenantId tenant)
    {
        var lines = await LinesAsync(tenant, null);
        // Without the organization, so that its events do not make polls.
        lines.ForEach(line => Wake(line));
        if (lines is not [])
            Wake(tenant.Value, tenant);
        // Typed addresses from before the rail was offered, or whose activation was cut short.
        return !_listening.ContainsKey(tenant)
            && await services.GetRequiredService<WatchedSources>().ListenAsync(tenant)
            && _listening.TryAdd(tenant, true)
                ? TimeSpan.Zero
                : null;
    }

    private async Task<List<string>> LinesAsync(TenantId tenant, string? provider) =>
    [
        .. from row in await store.DoAsync(db => db.Wallets.Where(row => row.TenantId == tenant.Value)
               .Select(row => new { row.Provider, row.Number }).ToListAsync())
           where (provider ?? row.Provider) == row.Provider
               && wallets.Named(row.Provider)?.HasInvoices == row.Number > 0
           select $"{tenant}/{row.Provider}/{row.Number}",
    ];
}
