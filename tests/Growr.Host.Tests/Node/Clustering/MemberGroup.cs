using System.Collections.Concurrent;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>Whole members in this process, whose key is in none of their folders.</summary>
internal sealed class MemberGroup : IAsyncDisposable
{
    private readonly TestFolder _folder = new();
    private readonly ConcurrentDictionary<string, GrowrNode> _nodes = [];

    public MemberGroup(string database)
    {
        (Database, KeyFile) = (database, In(KeyStore.FileName));
        KeyStore.OpenFile(KeyFile, mayCreate: true).Dispose();
    }

    public string Database { get; }

    public string? KeysDatabase { get; init; }

    public string KeyFile { get; set; }

    public bool HasSessions { get; init; }

    public GrowrNode this[string name] => _nodes[name];

    public string In(string name) => Path.Combine(_folder.Path, name);

    public async Task<GrowrNode> StartAsync(string name, Version? release = null)
    {
        var member = TestMember.Settings(name) with { KeyFile = KeyFile };
        var node = await OwnNode.StartAsync(new NodeSettings
        {
            DataFolder = In(name),
            Database = Database,
            KeysDatabase = KeysDatabase,
            HasSessions = HasSessions,
            Member = member with { Release = release ?? member.Release },
        });
        node.Homes!.TakeRequestsAt(new Uri($"http://127.0.0.1:0/{name}"));
        return _nodes[name] = node;
    }

    public async Task StopAsync(string name)
    {
        Assert.True(_nodes.TryRemove(name, out var node));
        await node.DisposeAsync();
    }

    public async Task<TenantId> AddOrganizationAsync(string name, bool isSandbox = false)
    {
        var tenant = new TenantId(name);
        await _nodes.Values.First().AddOrganizationAsync(new Organization
        {
            Id = tenant,
            Name = name,
            LegalName = name,
            Kind = OrganizationKind.Cooperative,
            Country = "KE",
            Locale = "en",
            TimeZone = "Africa/Nairobi",
            Currency = Kes,
            IsSandbox = isSandbox,
        });
        foreach (var node in _nodes.Values)
            await node.RefreshAsync();
        return tenant;
    }

    /// <summary>Waits until an organization is open on a member.</summary>
    public async Task<GrowrNode> HomeAsync(TenantId tenant)
    {
        GrowrNode? home = null;
        await Wait.UntilAsync(
            () => (home = _nodes.Values.FirstOrDefault(node => node.Homes!.IsHome(tenant))) is not null);
        return home!;
    }

    /// <summary>Sends the command once.</summary>
    public Task<CommandReply> TryCreateProjectAsync(TenantId tenant, string key, DayCount days = DayCount.Thirty360) =>
        _nodes.Values.First().Entities.Send(new ProjectCommands.CreateProject(
            ProjectGateway.IdOf(tenant, new ProjectKey(key)), new CommandId(key),
            new ActorId("admin"), Offer(key, days)));

    /// <summary>Sends the command until it is done, as a client does.</summary>
    public Task CreateProjectAsync(TenantId tenant, string key) => Wait.UntilAsync($"{key} is created", async () =>
    {
        var sent = TryCreateProjectAsync(tenant, key);
        // A member that is stopping may never answer.
        if (await Task.WhenAny(sent, Task.Delay(2_000)) != sent
            || await sent is Replies.Refused { Refusal.Retryable: true })
            return false;
        Assert.IsType<Replies.Done>(await sent);
        return true;
    });

    /// <summary>Waits until the book on each member has so many projects, and checks that all have one head.</summary>
    public async Task ShowsAsync(TenantId tenant, int projects)
    {
        foreach (var node in _nodes.Values)
            await Wait.UntilAsync(() => node.Has(tenant)
                && node.BooksOf(tenant).Read("projects").Rows(BookKeys.AllProjects).Count() == projects);
        Assert.Single(_nodes.Values.Select(node => Projects(node, tenant).Core.Head.TreeHash).Distinct());
    }

    public static BookHandle Projects(GrowrNode node, TenantId tenant) =>
        node.BooksOf(tenant).Handles.Single(book => book.Kind is { Name: "projects", IsPublic: false });

    /// <returns>The first value of the result; null without one.</returns>
    public object? Sql(string statement)
    {
        using var connection = new PostgresDatabase(Database).OpenForWriting();
        return connection.Rows(statement, row => row.GetValue(0)).FirstOrDefault();
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var name in _nodes.Keys)
            await StopAsync(name);
        _folder.Dispose();
    }

    private static ProjectOffer Offer(string name, DayCount days) => new()
    {
        Name = name,
        StartDate = new DateOnly(2027, 1, 4),
        EndDate = new DateOnly(2099, 1, 4),
        Amount = Money.Parse("50000", Kes),
        EligibilityCriteria = Cast.Criteria,
        LoanMinDuration = 3,
        LoanMaxDuration = 12,
        LoanMinAmount = Money.Parse("5000", Kes),
        LoanMaxAmount = Money.Parse("10000", Kes),
        LoanTerms = new LoanTerms
        {
            Type = LoanType.Declining,
            InterestRate = RateE4.FromPercent(18),
            PeriodUnit = PeriodUnit.Week,
            DayCount = days,
        },
    };

    private static readonly Currency Kes = Currency.Parse("KES");
}
