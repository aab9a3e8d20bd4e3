using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Backups.Archives;
using Growr.Features.Core;
using Growr.Features.Network.Following;
using Growr.Features.Rails.Providers.Bitcoin;
using Growr.Host.Demo;
using Growr.Host.Run;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Features.Rails.Lightning;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Node.Hosting;
using Growr.Node.Jobs;
using Growr.Node.Outbound;
using Growr.Node.Running;
using Growr.Web.Http;
using Npgsql;

namespace Growr.Host.Tests.Simulation;

/// <summary>A whole node on a test clock. It plays several stories side by side, day by day.</summary>
internal sealed class SimulatedNode(string? database = null) : IAsyncDisposable
{
    private static readonly NodeFeatures WithRails =
        new([.. Composition.Features.Assemblies, typeof(MemoryRail).Assembly]);

    private readonly TestFolder _folder = new();
    private readonly TestClock _clock = new(new(Story.Start, new(9, 0), TimeSpan.Zero));
    private readonly OutsideWeb _web = new(isLoopbackAllowed: true);
    private GrowrNode _node = null!;
    private FundNode? _funds;
    private NodePlace? _movedTo;
    private int _phones;

    public Gate Gate => _node.Get<Gate>();
    public TimeProvider Clock => _clock;
    public PayingRail Chain { get; } = new("CHAIN", PaymentRail.Rootstock);
    public RandomRail Lightning => field ??= new(_web, _clock);
    public BitcoinStandIn Bitcoin => field ??= new(_clock);
    public MpesaStandIn Mpesa { get; } = new();
    public TestLog Log { get; } = new();

    /// <summary>True if this node and that of the funds listen for HTTP.</summary>
    public bool HasPages { get; init; }

    public ApiServer? Api { get; private set; }

    /// <summary>The node of all funds. It runs only if a story has one.</summary>
    public FundNode Funds => _funds!;

    /// <summary>The commands that it has carried out.</summary>
    public HashSet<Type> Accepted { get; } = [];

    public async Task<List<Play>> PlayAsync(params Story[] stories)
    {
        await Mpesa.StartAsync();
        await Bitcoin.StartAsync();
        _funds = stories.Any(story => story.HasFund) ? new(this) : null;
        await StartAsync();
        await (_funds?.StartAsync() ?? Task.CompletedTask);
        var plays = new List<Play>();
        foreach (var story in stories)
        {
            plays.Add(new(story, await FoundAsync(story.Policy), await FoundAsync(story.Policy)));
            await plays[^1].OpenAsync();
        }
        for (var day = Story.Start; day <= stories.Max(story => story.End); day = day.AddDays(1))
        {
            if (!plays.Exists(play => play.Failure is null && play.Days.Contains(day)))
                continue;
            await GoToAsync(day);
            foreach (var play in plays)
                await play.LiveAsync(day);
        }
        // An error does not say whose it is, so it fails every story.
        foreach (var play in plays)
            await play.GuardAsync(async () =>
            {
                await IdleAsync();
                FailedCheckException.ThrowIfAny("the log", [Log.Errors]);
                FailedCheckException.ThrowIfAny("the audit", [.. Audit(play.Careful), .. Audit(play.Careless)]);
            });
        return plays;
    }

    /// <returns>Null without <see cref="HasPages"/>.</returns>
    public async Task<ApiServer?> ServeAsync(GrowrNode node)
    {
        if (HasPages)
            return await ApiServer.StartAsync(node, node.Settings.Http!);
        await node.ServeAsync();
        return null;
    }

    public async Task GoToAsync(DateOnly day)
    {
        await IdleAsync();
        _clock.Advance(TimeSpan.FromDays(day.DayNumber - _clock.Today.DayNumber));
        await IdleAsync();
    }

    /// <summary>
    /// A fund's node stays connected for some seconds after each look at an investment. It is not idle until they have
    /// passed, and this clock does not move by itself.
    /// </summary>
    public Task CloseFundsPagesAsync()
    {
        _clock.Advance(Funds.Gate.Get<LiveLoans>().KeptFor);
        return IdleAsync();
    }

    public string NewPhone() => $"+25471{++_phones:D7}";

    /// <summary>Waits for entities and jobs. Use cases wait for the books that they read.</summary>
    public async Task IdleAsync()
    {
        await _node.IdleAsync(withBooks: false);
        await (_funds?.IdleAsync() ?? Task.CompletedTask);
    }

    /// <summary>Waits for the entities alone, which is cheap enough to follow every command.</summary>
    public async Task StepsDoneAsync()
    {
        var entities = AwakeEntities.In(_node.Actors);
        for (long seen = -1; seen != entities.Turns; await entities.IdleAsync())
            seen = entities.Turns;
    }

    public Task EndDayAsync(TenantId tenant, DateOnly day) => EndDaysAsync(tenant, day, day);

    public async Task EndDaysAsync(TenantId tenant, DateOnly first, DateOnly last)
    {
        var end = new EndOfDay(_node, tenant);
        await end.CloseAsync(first, last, CancellationToken.None);
        Assert.Empty(end.Late);
        // As the node's own job does. Otherwise the office whose lists are read first has newer sums.
        await end.AgeListsAsync(CancellationToken.None);
    }

    /// <summary>Starts again without books and checkpoints, so that everything is rebuilt from the journal.</summary>
    public async Task RebuildAsync()
    {
        await _node.DisposeAsync();
        Array.ForEach(Directory.GetFiles(_folder.Path, "checkpoints.db*"), File.Delete);
        Directory.Delete(Path.Combine(_folder.Path, "cores"), recursive: true);
        if (database is not null)
        {
            await using var tables = new NpgsqlConnection(database);
            await tables.OpenAsync();
            tables.Rows("SELECT tablename FROM pg_tables WHERE tablename LIKE 'checkpoint%'", row => row.GetString(0))
                .ForEach(name => tables.Run($"DROP TABLE {name}"));
        }
        await StartAsync();
    }

    /// <summary>Copies each organization to an empty place, and goes on with the node there.</summary>
    public async Task RelocateAsync(NodePlace to)
    {
        await IdleAsync();
        foreach (var organization in _node.Organizations)
            TestMove.Copy(NodePlace.Of(_node.Settings), organization.Id, _clock, WithRails).ArriveAt(to);
        await _node.DisposeAsync();
        _movedTo = to;
        await StartAsync();
        await _node.IdleAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await (_funds?.DisposeAsync() ?? ValueTask.CompletedTask);
        await (Api?.DisposeAsync() ?? ValueTask.CompletedTask);
        await _node.DisposeAsync();
        await Mpesa.DisposeAsync();
        await Bitcoin.DisposeAsync();
        _web.Dispose();
        _folder.Dispose();
    }

    private IEnumerable<string> Audit(Office office)
    {
        var audit = MoneyAudit.Run(_node.Folder.Journal, Composition.Features.Messages, office.Tenant);
        return audit.Differences.Select(one => one.Text).Concat(audit.Open.Select(one => one.Text));
    }

    private async Task StartAsync()
    {
        var settings = new NodeSettings
        {
            DataFolder = _movedTo?.Folder ?? _folder.Path,
            Database = _movedTo is null ? database : _movedTo.Database,
            Clock = _clock,
            Log = Log,
            Http = new(System.Net.IPAddress.Loopback, 0),
            PublicUrl = Mpesa.Url,
            AsksLoopback = true,
        };
        if (_funds is not null)
            settings = settings.With(FundNode.Network);
        var bitcoin = new BitcoinSettings(new(Bitcoin.Url), BitcoinNetwork.Regtest);
        _node = await OwnNode.StartAsync(settings.With(new MemoryRails(Chain, Lightning)).With(bitcoin), WithRails);
        Api = await ServeAsync(_node);
    }

    private async Task<Office> FoundAsync(ApprovalPolicy policy)
    {
        var organization = DemoCommand.Cooperative(new(Ids.NewOrdered()), _node.Organizations.Count);
        organization = organization with { ApprovalPolicy = policy };
        // The two offices of a story use the two kinds of keys.
        await (_node.Organizations.Count % 2 == 0
            ? _node.AddOrganizationAsync(organization)
            : OlderOrganizations.AddAsync(_node, organization));
        (await _node.Dates.OpenAsync(organization, new("open"), ActorId.System)).OrThrow();
        var lender = new Lender(Gate, organization.Id);
        // Deciding alone takes an account with a password.
        return new(this, organization.Id, policy)
        {
            Admin = policy == ApprovalPolicy.Sole ? await lender.AdminAsync(lender.Operator) : lender.Admin,
        };
    }
}
