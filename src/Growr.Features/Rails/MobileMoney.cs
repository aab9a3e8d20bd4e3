using Growr.Actors.Common;
using Growr.Host.Node;
using Growr.Host.UseCases.Loans;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Rails;

/// <summary>The mobile money of all organizations, wired. It works from <see cref="Start"/> on.</summary>
internal sealed class MobileMoney : IAsyncDisposable
{
    private readonly LendingDesk _desk;
    private readonly RailRounds _work;
    private readonly Rounds _rounds;

    public MobileMoney(LendingDesk desk, TextWriter log)
    {
        (_desk, Rails, Reports) = (desk, new(desk.Node, desk.Accounts), new(desk.Node, desk.Accounts));
        Rails.NodeUrl = desk.Node.Settings.PublicUrl is not NodeSettings.PublicUrlDefault and var url ? url : null;
        _work = new RailRounds(desk, Rails, Reports, log);
        _rounds = new(desk.Node, "Mobile money of", _work.RunAsync, FindHereAsync)
        {
            Kinds = [EntityKinds.Arrivals, EntityKinds.Expected, EntityKinds.Payouts, EntityKinds.Payments],
        };
    }

    public RailAccounts Rails { get; }
    public RailReports Reports { get; }
    public RestoreHolds Holds => new(_desk.Accounts.Store);

    /// <param name="own">Where the node listens: a simulator on this machine needs no other address.</param>
    public void Start(Uri own)
    {
        if (_desk.Node.Settings.AsksLoopback)
            Rails.NodeUrl ??= own.AbsoluteUri.TrimEnd('/');
        _rounds.Start();
    }

    public void Wake(TenantId tenant) => _rounds.Wake(tenant.Value, tenant);

    /// <summary>Has the provider asked about an arrival, a prompt or a payout now.</summary>
    public async Task HurryAsync(EntityId id)
    {
        await _work.HurryAsync(id);
        Wake(id.Tenant);
    }

    /// <summary>What the office's list of one kind shows, as of the last look at each.</summary>
    public Task<List<RailItemRow>> ListedAsync(TenantId tenant, string kind) => _desk.Accounts.Store.DoAsync(db =>
        db.RailItems.AsNoTracking().Where(row => row.TenantId == tenant.Value && row.IsListed && row.Kind == kind)
            .ToListAsync());

    public async ValueTask DisposeAsync()
    {
        await _rounds.DisposeAsync();
        Rails.Dispose();
    }

    private async Task<RoundsActor.Wake[]> FindHereAsync() =>
    [
        .. (await _desk.Accounts.Store.DoAsync(db => db.Rails.Select(row => row.TenantId).Distinct().ToListAsync()))
            .Select(id => new RoundsActor.Wake(id, new(id))).Where(found => _desk.Node.Serves(found.Tenant)),
    ];
}
