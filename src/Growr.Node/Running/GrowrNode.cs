using System.Collections.Concurrent;
using System.Net;
using System.Threading.Channels;
using Akka.Actor;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Funding;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.Elsewhere;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Sessions;
using Growr.Actors.Investing;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Swarm;
using Growr.Actors.Tenancy;
using Growr.Host.Cli;
using Growr.Host.Clustering;
using Growr.Host.Custody;
using Growr.Host.Documents;
using Growr.Host.Tenancy;
using Growr.Host.Ussd;
using Growr.Host.Web;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Growr.Host.Node;

/// <summary>
/// One running node: the entities of its organizations, their books, and the peers that replicate the public ones. Composition
/// only; what it can do is in the gateways.
/// </summary>
public sealed class GrowrNode : IAsyncDisposable
{
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(15);

    // Each waits for disk and journal; more would wait for each other longer than anybody is given.
    private const int OpenedAtATime = 16;

    private readonly NodeFolder _folder;
    private readonly IHost _host;
    private readonly ConcurrentDictionary<TenantId, TenantBooks> _books = [];
    private readonly IActorRef _feeds;
    private readonly JournalReader _journal;

    // With connections of its own: what people ask at an issuer's place does not hold up its keys, for which all wait.
    private readonly OutsideWeb _issuersWeb;
    private NodeSwarm? _swarm;
    private Task _resuming = Task.CompletedTask;
    private Task _publishing = Task.CompletedTask;

    private GrowrNode(NodeFolder folder, IHost host, IActorRef feeds, NodeSettings settings)
    {
        (_folder, _host, _feeds) = (folder, host, feeds);
        Settings = settings;
        _journal = new JournalReader(System, folder.Journal);
        (Web, _issuersWeb) = (new OutsideWeb(settings.AsksLoopback), new OutsideWeb(settings.AsksLoopback));
        Identities = new IssuerIdentities(folder.Keys, settings.PublicUrl);
        Verifiers = new NodeVerifiers(Identities, new ForeignIssuers(_issuersWeb, settings.Clock), IsSandbox);
        Entities = new EntityGateway(Router, Deadline);
        Dates = new BusinessDates(Entities, settings.Clock);
        Sandboxes = new SandboxDays(this);
        Projects = new ProjectGateway(Router, CriteriaProblems.Of, Deadline);
        Presentations = new PresentationGateway(Router, settings.Clock, Verifiers, Deadline);
        Lending = new LendingGateway(Router, new TenantKeys(folder.Keys), Deadline);
        Behalf = new BehalfGateway(Router, new TenantKeys(folder.Keys), Deadline);
        Funding = new FundingGateway(Router, tenant => new ReceiptSigner(Verifiers.SignerOf(tenant), IsSandbox(tenant)),
            Deadline);
        Intents = new IntentGateway(Router, Deadline);
        Payments = new PaymentGateway(Router, new TenantKeys(folder.Keys), Deadline);
        Sessions = new SessionGateway(Router, Deadline);
        Issuers = new NodeIssuers(this, folder.Journal);
        StatusLists = new StatusListKeeper(Router, Issuers.StatusPlaces, StatusBook, settings.Clock, Deadline)
        {
            IsWithheld = tenant => WhyStopped(tenant) is not null,
        };
        Verifiers.UseOwnLists(StatusLists, Homes is null ? null : Issuers);
        Issuing = new IssuingGateway(Router, Verifiers, new TenantKeys(folder.Keys), StatusLists, Deadline);
        Wallets = new WalletGateway(Router, folder.UnlockedKeys, settings.Clock, Deadline, user => FormerNames.Of(folder.Keys, user));
        Holders = new HolderGateway(Router, new TenantKeys(folder.Keys), Deadline);
        WalletMoves = new WalletMoves(Wallets, Holders, folder.UnlockedKeys);
        Tenancy = new NodeTenancy(this, folder, _journal);
        Readiness = new Readiness(
        [
            new NodePart("the database", () => Task.FromResult(folder.Journal.NewestOffset())),
            Homes is { } homes
                ? new NodePart("the cluster", homes.AnswerAsync)
                : new NodePart("the loans and payments", AskEntityAsync),
            new NodePart("the books", () => _books.Values.FirstOrDefault(books => books.IsWritten)?.AnswerAsync() ?? Task.CompletedTask),
        ]);
    }

    public NodeSettings Settings { get; }
    public IPEndPoint Endpoint => _swarm!.Endpoint;

    /// <summary>Where and as whom the node takes part in the DHT; null when its books are not announced.</summary>
    public SwarmReplies.DiscoveryStatus? Discovery => _swarm?.Discovery;

    /// <summary>What became of announcements so far: see <see cref="AnnouncementActor"/>.</summary>
    internal ChannelReader<object> Announcements => _swarm!.Announcements;

    public NodeVerifiers Verifiers { get; }

    /// <summary>Under which names the organizations issue.</summary>
    internal IssuerIdentities Identities { get; }

    /// <summary>Keys, status lists and trust of the organizations.</summary>
    internal NodeIssuers Issuers { get; }

    /// <summary>What members learn from each other; null without a cluster.</summary>
    internal MemberGossip? Gossip { get; private set; }

    /// <summary><see cref="Endpoint"/>; null for a member that serves no peers.</summary>
    internal string? PeerAddress => _swarm?.Endpoint.ToString();

    internal async Task<IReadOnlyList<IPEndPoint>> PeersAsync() => _swarm is null ? [] : await _swarm.PeersAsync();

    /// <summary>Asks places that people name.</summary>
    internal OutsideWeb Web { get; }

    /// <summary>Any command or query to any entity.</summary>
    public EntityGateway Entities { get; }

    /// <summary>Where USSD dialogues find the use cases.</summary>
    internal Switchboard Switchboard { get; private init; } = null!;

    internal Task<object> AskAsync(Dial dial, TimeSpan deadline) => Router.Ask(dial, deadline);

    public BusinessDates Dates { get; }

    /// <summary>Moves the dates of those organizations that only try things out.</summary>
    internal SandboxDays Sandboxes { get; }

    /// <summary>Whether everything answers.</summary>
    internal Readiness Readiness { get; }

    /// <summary>Quotas and deletions.</summary>
    internal NodeTenancy Tenancy { get; }

    public ProjectGateway Projects { get; }
    public PresentationGateway Presentations { get; }
    public LendingGateway Lending { get; }

    /// <summary>Applications for borrowers who agree by a code.</summary>
    public BehalfGateway Behalf { get; }
    public FundingGateway Funding { get; }

    /// <summary>Who means to invest, and what became of it.</summary>
    public IntentGateway Intents { get; }
    public PaymentGateway Payments { get; }

    /// <summary>Live sessions; only where <see cref="NodeSettings.Http"/> is set.</summary>
    public SessionGateway Sessions { get; }

    /// <summary>The signed status list at an address, as everybody may read it: nobody outside meets a credential of a
    /// sandbox.</summary>
    internal string? PublishedStatusList(string uri) => StatusLists.OwnerOf(uri) is { } owner && !IsSandbox(owner)
        ? StatusLists.Find(uri) : null;

    /// <summary>Issues credentials in the organizations' names.</summary>
    public IssuingGateway Issuing { get; }

    /// <summary>The signed status lists of the node's organizations.</summary>
    public StatusListKeeper StatusLists { get; }

    /// <summary>People's credit records.</summary>
    public WalletGateway Wallets { get; }

    /// <summary>Whose the keys of holders are.</summary>
    public HolderGateway Holders { get; }

    /// <summary>What changes who can open a record.</summary>
    public WalletMoves WalletMoves { get; }

    public IReadOnlyList<Organization> Organizations => _folder.Organizations.Read();

    internal Organization? FindOrganization(TenantId tenant) => _folder.Organizations.Find(tenant);

    /// <summary>Those that live on this member of a cluster; all where there is none.</summary>
    internal IEnumerable<Organization> OrganizationsHere => Organizations.Where(one => Homes?.IsHome(one.Id) != false);

    /// <inheritdoc cref="MemberHomes.NextArrival"/>
    internal Task NextArrival => Homes?.NextArrival ?? NodeFolder.Never.Task;

    /// <inheritdoc cref="MemberHomes.Ended"/>
    internal Task MembershipEnded => Homes?.Ended ?? NodeFolder.Never.Task;

    /// <summary>Where organizations live; null without a cluster.</summary>
    internal MemberHomes? Homes => _folder.Homes;

    /// <summary>Whether the operator has suspended an organization.</summary>
    public bool IsSuspended(TenantId tenant) => _folder.Organizations.Find(tenant)?.Status == OrganizationStatus.Suspended;

    /// <summary>Why an organization is not served: its database is an old copy. Null for one that is.</summary>
    internal string? WhyStopped(TenantId tenant) => Homes?.Fence.WhyNotStored(tenant);

    /// <summary>Whether an organization only tries things out.</summary>
    public bool IsSandbox(TenantId tenant) => _folder.Organizations.Find(tenant)?.IsSandbox == true;

    /// <summary>Ends with the node's work.</summary>
    internal CancellationToken Stopping =>
        _host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;

    internal KeyStore Keys => _folder.Keys;

    internal Upgrades.DataRelease Release => _folder.Release;

    /// <summary>By what the node's PostgreSQL knows this process; null with files.</summary>
    internal string? DatabaseHolder => _folder.Journal.Holder;

    /// <inheritdoc cref="NodeFolder.DatabaseLost"/>
    internal Task DatabaseLost => _folder.DatabaseLost;
    internal PersonKeyFiles PersonKeys => _folder.PersonKeys;

    /// <summary>What parties signed.</summary>
    internal IDocuments Documents => _folder.Documents;

    internal JournalReader Journal => _journal;
    internal ProofGuard ProofGuard => _host.Services.GetRequiredService<ProofGuard>();
    internal ProofHolders ProofHolders => new(Entities, _folder.Journal);

    /// <summary>For actors beside the node's own.</summary>
    internal ActorSystem Actors => System;

    /// <summary>Takes <see cref="FeedCommands"/>.</summary>
    internal IActorRef Feeds => _feeds;

    private ActorSystem System => _host.Services.GetRequiredService<ActorSystem>();

    private IEntityRouter Router => Settings.SendsAgain ? new PatientRouter(new EntityRouter(System))
        : Homes is { } homes ? new MemberRouter(new EntityRouter(System), homes)
        : new EntityRouter(System);

    /// <summary>Opens the folder, starts the actors and the listener, and opens the books of every organization.</summary>
    /// <exception cref="UserError">The port cannot be listened on, or the journal is an old copy.</exception>
    /// <exception cref="IOException">The folder is used by another process, or cannot be read or written.</exception>
    public static async Task<GrowrNode> StartAsync(NodeSettings settings)
    {
        var folder = new NodeFolder(settings.DataFolder, settings.Database, settings.Member, settings.KeysDatabase);
        var newest = folder.Journal.NewestOffset();
        var homes = folder.Homes;
        var switchboard = new Switchboard(folder.UnlockedKeys, settings.Clock);
        var host = NodeActors.Build(folder, settings, homes, switchboard);
        await host.StartAsync();
        var system = host.Services.GetRequiredService<ActorSystem>();
        var shared = new SharedCores();
        var feeds = system.ActorOf(FeedCatalogActor.Props(folder.Cores, folder.Keys, shared, folder.Quarantine, settings.Patrol), "feeds");
        var node = new GrowrNode(folder, host, feeds, settings) { Switchboard = switchboard };
        try
        {
            node.Tenancy.Deletions.Load();
            if (homes is not null)
            {
                await homes.JoinAsync(system, node.Stopping);
                folder.Release.BeginMember();
                system.ActorOf(BookFollowerActor.Props((MemberCoreStorage)folder.Cores, feeds), "book-follower");
            }
            // A backup knows the database of a node by the journal's table, which is made when the journal starts.
            if (newest == 0 && !folder.Journal.IsFile) await JournalWriter.StartAsync(system);
            await node.Issuers.LearnNewAsync();
            // In a cluster the member that brought the data has done it.
            var isNewMember = homes is not null && folder.Cores.Keys.Count == 0;
            await ProofForms.BringAsync(folder, isNewMember ? 0 : newest, system, node.Entities);
            await Parallel.ForEachAsync(node.Organizations, new ParallelOptions { MaxDegreeOfParallelism = OpenedAtATime }, async (organization, _) =>
            {
                node._books[organization.Id] = await node.OpenBooksAsync(organization);
            });
            if (homes is null) folder.RequireNewestJournal(newest, node._books.Values.Select(books => books.WrittenTo).DefaultIfEmpty().Max());
            node._swarm = !settings.Has(MemberRoles.Swarm) ? null : await NodeSwarm.StartAsync(system, new SwarmSettings
            {
                Identity = folder.Keys.Writer(settings.Member is { } one ? $"identity/{one.Name}" : "identity").KeyPair,
                Published = shared,
                ListenOn = settings.Listen,
                Discovery = settings.Discovery,
            }, feeds);
            foreach (var books in node._books.Values) node._swarm?.Announce(books);
            if (node.IsRestored) node._publishing = node.PublishAgainAsync();
            node._resuming = homes is null
                ? ProcessResumer.RunAsync(system, folder.Journal, node.Stopping)
                : ProcessResumer.RunAsync(system, folder.Journal, node.Stopping, homes.HasSlotOf,
                    () => homes.NextInterruption);
            if (homes is not null) node.Gossip = new MemberGossip(node, folder, newest);
            homes?.Begin(node, (MemberCoreStorage)folder.Cores);
            node.Tenancy.Deletions.Start();
            return node;
        }
        catch
        {
            await node.DisposeAsync();
            throw;
        }
    }

    /// <summary>Whether the node was restored, and its public books wait for what peers have of them.</summary>
    internal bool IsRestored => _folder.Pause is not null;

    private async Task PublishAgainAsync()
    {
        try { await Task.Delay(Settings.PauseAfterRestore, Stopping); }
        catch (OperationCanceledException) { return; }
        _folder.EndPause();
    }

    /// <summary>Whether an organization is a tenant of this node.</summary>
    public bool Has(TenantId tenant) => _books.ContainsKey(tenant);

    /// <summary>Whether work for an organization is done here: in a cluster, on its home.</summary>
    internal bool Serves(TenantId tenant) =>
        Has(tenant) && Homes?.IsHome(tenant) != false && WhyStopped(tenant) is null
        && Homes?.Lease.AwaitsStandby != true;

    public TenantBooks BooksOf(TenantId tenant) => _books[tenant];

    /// <summary>Makes an organization a tenant of this node and opens its books.</summary>
    /// <exception cref="UserError">The name is taken.</exception>
    public async Task AddOrganizationAsync(Organization organization)
    {
        _folder.Organizations.Add(organization);
        await OpenBooksAsync(organization.Id);
    }

    private async Task<TenantBooks> OpenBooksAsync(Organization organization)
    {
        var books = await TenantBooks.OpenAsync(_feeds, organization, Settings.SharesFullBooks);
        return Homes is null ? books.Write(System, _feeds, _journal, _folder.Pause) : books;
    }

    /// <summary>Makes the books of an organization what they are in the cluster.</summary>
    internal Task CatchUpBooksAsync(TenantId tenant) => BookCores.CatchUpAsync(_feeds, _books[tenant].Handles);

    /// <summary>The books of an organization that has come to this member are written here from now on.</summary>
    internal TenantBooks WriteBooks(TenantId tenant)
    {
        _books[tenant].IsTakenOver = true;
        return _books[tenant].Write(System, _feeds, _journal, _folder.Pause);
    }

    /// <summary>Removes the books of a deleted organization from this process and its disk; can be repeated.</summary>
    /// <exception cref="IOException">The disk refuses.</exception>
    internal Task DropBooksAsync(TenantId tenant)
    {
        if (_books.TryRemove(tenant, out var books))
        {
            books.OnlyRead();
            _swarm?.StopAnnouncing(books);
        }
        return BookCores.DeleteAsync(_feeds, Tenancy.Deletions.BooksOf(tenant));
    }

    /// <summary>Learns which organizations other members have made or changed, and opens the books of new ones.</summary>
    internal async Task RefreshAsync()
    {
        await Task.Run(_folder.Refresh);
        foreach (var organization in Organizations.Where(one => !Has(one.Id))) await OpenBooksAsync(organization.Id);
    }

    /// <summary>Opens the books of an organization that was made; called again, it does what was cut short.</summary>
    internal async Task OpenBooksAsync(TenantId tenant)
    {
        if (!Has(tenant)) _books.TryAdd(tenant, await OpenBooksAsync(_folder.Organizations.Find(tenant)!));
        await LearnAsync(tenant);
        _swarm?.Announce(_books[tenant]);
    }

    /// <summary>Changes what an organization is; what follows from it is the caller's.</summary>
    internal Accounts.Answer<Organization> ChangeOrganization(TenantId tenant, OrganizationChange change) => _folder.Organizations.Change(tenant, change, Settings.Clock.GetUtcNow());

    /// <summary>Ends what is running: no new work, what was begun is stored, the folder is free again.</summary>
    public async ValueTask DisposeAsync()
    {
        await _host.StopAsync();
        await _resuming;
        await _publishing;
        await Tenancy.Deletions.Running;
        _host.Dispose();
        Web.Dispose();
        _issuersWeb.Dispose();
        JournalPool.Clear(_folder.Journal, Settings.Database);
        if (Homes is not null) await Homes.DisposeAsync();
        _folder.Dispose();
    }

    /// <summary>Asks an entity that never gets a command. It is made as every other one, and stays in memory.</summary>
    private Task AskEntityAsync()
    {
        var tenant = _books.Keys.FirstOrDefault(new TenantId("health"));
        return Entities.HasDone(EntityId.Of(tenant, EntityKinds.Loans, "health"), new CommandId("health"));
    }

    /// <summary>What the node keeps in memory of an organization's identity.</summary>
    internal Task LearnAsync(TenantId tenant) => Issuers.LearnAsync(tenant);

    /// <summary>The public book in which the same stands.</summary>
    private string? StatusBook(TenantId tenant) =>
        _books.GetValueOrDefault(tenant)?.Handles.FirstOrDefault(handle => handle.Kind is { Name: "projects", IsPublic: true })?.Key.ToHex();
}
