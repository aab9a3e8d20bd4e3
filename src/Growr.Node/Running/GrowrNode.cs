using System.Collections.Concurrent;
using System.Net;
using System.Threading.Channels;
using Akka.Actor;
using Akka.Event;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Feeds;
using Growr.Actors.Funding;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Custody;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Sessions;
using Growr.Actors.Investing;
using Growr.Actors.Lending;
using Growr.Actors.Marketplace;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Swarm;
using Growr.Actors.Tenancy;
using Growr.Node.Clustering;
using Growr.Node.Custody;
using Growr.Node.Databases;
using Growr.Node.Documents;
using Growr.Node.Hosting;
using Growr.Node.Jobs;
using Growr.Node.Outbound;
using Growr.Node.Tenancy;
using Growr.Node.Upgrades;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Growr.Node.Running;

/// <summary>
/// One running node: the entities of its organizations, their books, and the peers that replicate the public ones. Its
/// features say which entities and services it has; what it can do is in the gateways.
/// </summary>
public sealed class GrowrNode : IAsyncDisposable
{
    /// <summary>How long an entity may take to answer.</summary>
    internal static readonly TimeSpan Deadline = TimeSpan.FromSeconds(15);

    private readonly NodeFolder _folder;
    private readonly IHost _host;
    private readonly HostedServices _hosted;
    private readonly BookCopies _copies;
    private readonly ConcurrentDictionary<TenantId, TenantBooks> _books = [];
    private IActorRef _feeds = ActorRefs.Nobody;
    private NodeSwarm? _swarm;
    private IAsyncDisposable? _jobs;
    private Task _publishing = Task.CompletedTask;

    private GrowrNode(NodeFolder folder, NodeSettings settings, NodeFeatures features)
    {
        (_folder, Settings, Features, ProofGuard) = (folder, settings, features, new(folder.Journal));
        _copies = new(Path.Combine(folder.Path, BookCopies.FolderName), found => Actors.Log.Error("{Found}", found));
        Guard = new(tenant => Tenancy.Deletions.Has(tenant) ? null : FindOrganization(tenant), settings.Log);
        (_host, _hosted) = (NodeActors.Build(this), new HostedServices(this));
    }

    /// <summary>A service that a feature has added.</summary>
    internal T Get<T>() where T : notnull => Services.Get<T>();

    internal IServiceProvider Services => _host.Services;
    public NodeFeatures Features { get; }
    internal DateTimeOffset Now => Settings.Clock.GetUtcNow();
    public NodeSettings Settings { get; }
    public IPEndPoint Endpoint => _swarm!.Endpoint!;

    /// <summary>Where and as whom the node takes part in the DHT; null when its books are not announced.</summary>
    public SwarmReplies.DiscoveryStatus? Discovery => _swarm?.Discovery;

    /// <summary>What became of announcements so far: see <see cref="AnnouncementActor"/>.</summary>
    internal ChannelReader<object> Announcements => _swarm!.Announcements;

    public NodeVerifiers Verifiers => field ??= Get<NodeVerifiers>();

    /// <summary>Under which names the organizations issue.</summary>
    internal IssuerIdentities Identities => field ??= Get<IssuerIdentities>();

    /// <summary>Keys, status lists and trust of the organizations.</summary>
    internal NodeIssuers Issuers => field ??= Get<NodeIssuers>();

    /// <summary>What members learn from each other; null without a cluster.</summary>
    internal MemberGossip? Gossip { get; private set; }

    /// <summary><see cref="Endpoint"/>; null for a member that serves no peers.</summary>
    internal string? PeerAddress => _swarm?.Endpoint?.ToString();

    /// <summary>How this process visits other nodes and is visited; null without a network.</summary>
    internal IPeerNetwork? Peers => _swarm?.Network;

    /// <summary>This process's copies of the books of other nodes.</summary>
    internal IBookCopies Copies => _copies;

    internal async Task<IReadOnlyList<IPEndPoint>> PeersAsync() => _swarm is null ? [] : await _swarm.PeersAsync();

    /// <summary>Asks places that people name.</summary>
    internal OutsideWeb Web => field ??= Get<OutsideWeb>();

    /// <summary>Any command or query to any entity.</summary>
    public EntityGateway Entities => field ??= Get<EntityGateway>();

    public BusinessDates Dates => field ??= Get<BusinessDates>();

    /// <summary>Moves the dates of those organizations that only try things out.</summary>
    internal SandboxDays Sandboxes => field ??= Get<SandboxDays>();

    /// <summary>Whether everything answers.</summary>
    internal Readiness Readiness => field ??= Get<Readiness>();

    /// <summary>Quotas and deletions.</summary>
    internal NodeTenancy Tenancy => field ??= Get<NodeTenancy>();

    public ProjectGateway Projects => field ??= Get<ProjectGateway>();
    public PresentationGateway Presentations => field ??= Get<PresentationGateway>();
    public LendingGateway Lending => field ??= Get<LendingGateway>();

    /// <summary>Applications for borrowers who agree by a code.</summary>
    public BehalfGateway Behalf => field ??= Get<BehalfGateway>();
    public FundingGateway Funding => field ??= Get<FundingGateway>();

    /// <summary>Who means to invest, and what became of it.</summary>
    public IntentGateway Intents => field ??= Get<IntentGateway>();
    public PaymentGateway Payments => field ??= Get<PaymentGateway>();

    /// <summary>Live sessions; only where <see cref="NodeSettings.Http"/> is set.</summary>
    public SessionGateway Sessions => field ??= Get<SessionGateway>();

    /// <summary>Issues credentials in the organizations' names.</summary>
    public IssuingGateway Issuing => field ??= Get<IssuingGateway>();

    /// <summary>The signed status lists of the node's organizations.</summary>
    public StatusListKeeper StatusLists => field ??= Get<StatusListKeeper>();

    /// <summary>People's credit records.</summary>
    public WalletGateway Wallets => field ??= Get<WalletGateway>();

    /// <summary>Whose the keys of holders are.</summary>
    public HolderGateway Holders => field ??= Get<HolderGateway>();

    /// <summary>What changes who can open a record.</summary>
    public WalletMoves WalletMoves => field ??= Get<WalletMoves>();

    public IReadOnlyList<Organization> Organizations => _folder.Organizations.Read();

    internal Organization? FindOrganization(TenantId tenant) => _folder.Organizations.Find(tenant);

    /// <summary>ISO 3166-1 code of an organization's country; null for people who belong to none.</summary>
    internal string? CountryOf(TenantId tenant) => FindOrganization(tenant)?.Country;

    /// <summary>Those that live on this member of a cluster, or all without one; none that is stopped.</summary>
    internal IEnumerable<Organization> OrganizationsHere =>
        Organizations.Where(one => one.Move is null && Homes?.IsHome(one.Id) != false && !Guard.HasStopped(one.Id));

    /// <inheritdoc cref="MemberHomes.Ended"/>
    internal Task MembershipEnded => Homes?.Ended ?? NodeFolder.Never;

    /// <summary>Where organizations live; null without a cluster.</summary>
    internal MemberHomes? Homes => _folder.Homes;

    /// <summary>Whether the operator has suspended an organization.</summary>
    public bool IsSuspended(TenantId tenant) => _folder.Organizations.Find(tenant)?.Status == OrganizationStatus.Suspended;

    /// <summary>Why an organization is not served, and what to do. Null for one that is.</summary>
    internal string? WhyStopped(TenantId tenant) => Homes?.Fence.WhyNotStored(tenant) ?? Guard.WhyStopped(tenant);

    /// <summary>Whether an organization only tries things out.</summary>
    public bool IsSandbox(TenantId tenant) => _folder.Organizations.Find(tenant)?.IsSandbox == true;

    /// <summary>Ends with the node's work.</summary>
    internal CancellationToken Stopping => Get<IHostApplicationLifetime>().ApplicationStopping;

    internal NodeFolder Folder => _folder;
    internal OrganizationGuard Guard { get; }
    internal OpeningJob Opening => field ??= new(this);
    internal JournalHoles Holes => field ??= new(this);
    internal KeyStore Keys => _folder.Keys;
    internal UnlockedKeys UnlockedKeys => _folder.UnlockedKeys;

    /// <summary>By what the node's PostgreSQL knows this process; null with files.</summary>
    internal string? DatabaseHolder => _folder.Journal.Holder;

    /// <inheritdoc cref="NodeFolder.DatabaseLost"/>
    internal Task DatabaseLost => _folder.DatabaseLost;
    internal PersonKeyFiles PersonKeys => _folder.PersonKeys;

    /// <summary>What parties signed.</summary>
    internal IDocuments Documents => _folder.Documents;

    internal JournalReader Journal => field ??= Get<JournalReader>();
    internal CheckpointTables Checkpoints => _folder.Checkpoints;
    internal ProofGuard ProofGuard { get; }
    internal ProofHolders ProofHolders => new(Entities, _folder.Journal);

    /// <summary>For actors beside the node's own.</summary>
    internal ActorSystem Actors => field ??= Get<ActorSystem>();

    /// <summary>Takes <see cref="FeedCommands"/>.</summary>
    internal IActorRef Feeds => _feeds;

    internal IEntityRouter Router => new StoppedRouter(Settings.SendsAgain ? new PatientRouter(new EntityRouter(Actors))
        : Homes is { } homes ? new MemberRouter(new EntityRouter(Actors), homes)
        : new EntityRouter(Actors), this);

    /// <summary>Opens the folder, starts the actors and the listener, and opens the books that cannot wait.</summary>
    /// <exception cref="UserError">The port cannot be listened on, or the journal is an old copy.</exception>
    /// <exception cref="IOException">The folder is used by another process, or cannot be read or written.</exception>
    public static async Task<GrowrNode> StartAsync(NodeSettings settings, NodeFeatures features)
    {
        var folder = new NodeFolder(
            settings.DataFolder, settings.Database, settings.Member, settings.KeysDatabase, needsAccounts: true);
        if (folder.Release.IsOutdated)
            settings.Log.LogInformation("From now on the data needs release {Release} or newer.", Releases.Format);
        foreach (var database in folder.Databases) database.LogTo(settings.Log);
        UnfinishedArrival.Clear(folder, features);
        var newest = folder.Journal.NewestOffset();
        var homes = folder.Homes;
        var node = new GrowrNode(folder, settings, features);
        await node._host.StartAsync();
        var (system, shared) = (node.Actors, new SharedCores { Complete = node.Opening.WaitUntilShared });
        var feeds = node._feeds = system.ActorOf(FeedCatalogActor.Props(
            folder.Cores, folder.Keys, shared, folder.Quarantine, settings.Patrol, settings.SleepAfter), "feeds");
        node.Verifiers.UseOwnLists(node.StatusLists, homes is null ? null : node.Issuers);
        try
        {
            var hasWitnesses = settings.Find<NetworkSettings>()?.Witnesses is [_, ..];
            if (hasWitnesses && node.Organizations.Any()) folder.PauseForWitnesses(newest, settings.Member);
            else if (folder.Pause is null) folder.EndPause();
            node.Guard.Follow(node.Organizations);
            node.Get<DateCheck>().Begin();
            node.Tenancy.Deletions.Load();
            node.Tenancy.Departures.Load();
            if (homes is not null)
            {
                await homes.JoinAsync(node);
                // A member of a newer release may have stamped the data just before this one joined.
                folder.Release.Stamp();
                system.ActorOf(BookFollowerActor.Props((MemberCoreStorage)folder.Cores, feeds), "book-follower");
            }
            // A backup knows the database of a node by the journal's table, which is made when the journal starts.
            if (newest == 0 && !folder.Journal.IsFile) await JournalWriter.StartAsync(system);
            await node.Issuers.LearnNewAsync();
            // In a cluster the member that brought the data has done it.
            var isNewMember = homes is not null && folder.Cores.Keys.Count == 0;
            await ProofForms.BringAsync(node, isNewMember ? 0 : newest);
            foreach (var organization in node.Organizations)
                node._books[organization.Id] = node.NewBooks(organization);
            await node.Opening.BeginAsync(newest);
            node._swarm = await NodeSwarm.StartAsync(node, shared, node._copies);
            foreach (var books in node._books.Values.Where(books => !books.IsClosed)) node.Announce(books);
            // With witnesses, their answers end the pause.
            if (node.IsRestored && !hasWitnesses) node._publishing = node.PublishAgainAsync();
            if (homes is not null) node.Gossip = new MemberGossip(node, folder, newest);
            homes?.Begin(node, (MemberCoreStorage)folder.Cores);
            node._jobs = node.Get<Scheduler>()
                .Start(node.Get<DateCheck>(), new OpenStepsJob(node), node.Tenancy.Deletions, node.Holes);
            return node;
        }
        catch
        {
            await node.DisposeAsync();
            throw;
        }
    }

    /// <summary>Prepares the tables and starts the hosted services, unless that is done. They end with the node.
    /// </summary>
    /// <param name="listen">Opens a server when the services are ready, before work in the background begins.</param>
    internal Task ServeAsync(Func<Task>? listen = null) => _hosted.StartAsync(listen);

    /// <summary>Whether the node was restored, and its public books wait for what peers have of them.</summary>
    internal bool IsRestored => IsPaused && !_folder.IsStartPause;

    /// <summary>Whether its public books wait, after a restore or for the witnesses after a start.</summary>
    internal bool IsPaused => _folder.Pause is not null;

    private async Task PublishAgainAsync()
    {
        try { await Task.Delay(Settings.PauseAfterRestore, Settings.Clock, Stopping); }
        catch (OperationCanceledException) { return; }
        _folder.EndPause();
    }

    /// <summary>Whether an organization is a tenant of this node, and has not moved to another.</summary>
    public bool Has(TenantId tenant) => _books.ContainsKey(tenant) && MoveOf(tenant) is null;

    internal OrganizationMove? MoveOf(TenantId tenant) => _folder.Organizations.MoveOf(tenant);

    /// <summary>Whether work for an organization is done here: in a cluster, on its home.</summary>
    internal bool Serves(TenantId tenant) =>
        Has(tenant) && Homes?.IsHome(tenant) != false && WhyStopped(tenant) is null
        && Homes?.Lease.AwaitsStandby != true && !_folder.Journal.AwaitsStandby;

    internal IReadOnlyDictionary<TenantId, TenantBooks> Books => _books;

    public TenantBooks BooksOf(TenantId tenant) => _books[tenant];

    /// <summary>Makes an organization a tenant of this node and opens its books.</summary>
    /// <exception cref="UserError">The name is taken.</exception>
    public async Task AddOrganizationAsync(Organization organization)
    {
        _folder.Organizations.Add(organization with { HasOwnKeys = true });
        await OpenBooksAsync(organization.Id);
    }

    /// <inheritdoc cref="TenantBooks.OpenAsync"/>
    internal Task OpenAsync(TenantId tenant) => _books.GetValueOrDefault(tenant)?.OpenAsync() ?? Task.CompletedTask;

    internal void Announce(TenantBooks books) => _swarm?.Announce(books);

    private TenantBooks NewBooks(Organization organization)
    {
        Guard.RequireTimeZone(organization);
        Guard.Require(organization.Id, () => PersonKeys.Ring.RequireSound(organization.Id));
        return new(organization.Id, new TenantCores(this, organization));
    }

    private async Task<TenantBooks> OpenBooksAsync(Organization organization)
    {
        var books = NewBooks(organization);
        await (Homes?.Books.OpenAsync(organization.Id, books.Cores) ?? books.Cores.OpenAsync());
        books.IsTakenIn = organization.MovedAt is not null;
        if (books.IsTakenIn) Homes?.ResumeSteps();
        return Homes is null ? books.Write(this) : books;
    }

    /// <summary>Makes the books of an organization what they are in the cluster.</summary>
    internal Task CatchUpBooksAsync(TenantId tenant) => BookCores.CatchUpAsync(_feeds, _books[tenant].Handles);

    /// <summary>Opens the present edition of an organization's books in place of those that are open.</summary>
    internal async Task ReopenBooksAsync(Organization organization)
    {
        var before = _books[organization.Id];
        before.OnlyRead();
        _swarm?.StopAnnouncing(before);
        Announce(_books[organization.Id] = await OpenBooksAsync(organization));
        await before.Cores.EndAsync();
    }

    /// <summary>Removes the books of a deleted organization from this process and its disk; can be repeated.</summary>
    /// <exception cref="IOException">The disk refuses.</exception>
    internal async Task DropBooksAsync(TenantId tenant)
    {
        if (_books.TryRemove(tenant, out var books))
        {
            books.OnlyRead();
            await books.Cores.EndAsync();
            _swarm?.StopAnnouncing(books);
        }
        var names = Tenancy.Deletions.BooksOf(tenant).ToList();
        foreach (var name in names) await _copies.DeleteAsync(Keys.Writer(name).CoreKey);
        await BookCores.DeleteAsync(_feeds, names);
    }

    /// <summary>Learns which organizations other members have made or changed, and opens the books of new ones.</summary>
    internal async Task RefreshAsync()
    {
        await Task.Run(_folder.Refresh);
        foreach (var organization in Organizations.Where(one => !_books.ContainsKey(one.Id)))
            await OpenBooksAsync(organization.Id);
    }

    /// <summary>Opens the books of an organization that was made; called again, it does what was cut short.</summary>
    internal async Task OpenBooksAsync(TenantId tenant)
    {
        if (!_books.ContainsKey(tenant))
            _books.TryAdd(tenant, await OpenBooksAsync(_folder.Organizations.Find(tenant)!));
        await Issuers.LearnAsync(tenant);
        _swarm?.Announce(_books[tenant]);
    }

    /// <summary>Changes what an organization is; what follows from it is the caller's.</summary>
    internal Answer<Organization> ChangeOrganization(TenantId tenant, OrganizationChange change) => _folder.Organizations.Change(tenant, change, Settings.Clock.GetUtcNow());

    /// <summary>Ends what is running: no new work, what was begun is stored, the folder is free again.</summary>
    public async ValueTask DisposeAsync()
    {
        // Jobs end first, because they need the actors to finish what they have begun.
        try { await _hosted.StopAsync(); }
        finally { await CloseAsync(); }
    }

    private async Task CloseAsync()
    {
        var ending = _jobs?.DisposeAsync().AsTask() ?? Task.CompletedTask;
        await _host.StopAsync();
        await _publishing;
        await ending;
        await ((IAsyncDisposable)_host).DisposeAsync();
        _copies.Dispose();
        _folder.Journal.Close();
        if (Homes is not null) await Homes.DisposeAsync();
        _folder.Dispose();
    }
}
