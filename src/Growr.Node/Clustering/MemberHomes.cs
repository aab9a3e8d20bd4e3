using System.Collections.Concurrent;
using Akka.Actor;
using Akka.Event;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Microsoft.Extensions.Logging;

namespace Growr.Node.Clustering;

/// <summary>
/// Which organizations live on this member of a cluster, and on which members the others do. They come and go by slots.
/// Operators and investors belong to the tenant <c>node</c>, which has a home like any organization.
/// </summary>
internal sealed class MemberHomes : ITenantHomes, IAsyncDisposable
{
    private readonly MemberSettings _member;
    private readonly Database _journal;
    private readonly MemberDisk _disk;
    private readonly ClusterMember _cluster;
    private readonly ClusterMetrics _metrics = new();
    private readonly HomeMap _map = new();
    private readonly ConcurrentDictionary<int, SlotHome> _here = [];
    private readonly ConcurrentQueue<TenantId> _arrived = [];
    private readonly Signal _interruption = new();
    private readonly TaskCompletionSource<Uri> _door = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationTokenSource _stopping = new();
    private readonly List<Task> _running = [];

    // Each takes a connection, of which PostgreSQL has a hundred by default.
    private readonly SemaphoreSlim _taking = new(3);
    private GrowrNode _node = null!;
    private IActorRef _finder = ActorRefs.Nobody;
    private IActorRef _region = ActorRefs.Nobody;
    private ActorSystem _system = null!;

    public MemberHomes(MemberSettings member, Database journal, MemberDisk disk)
    {
        (_member, _journal, _disk) = (member, journal, disk);
        _cluster = new ClusterMember(member, journal.ConnectionString);
        Fence = new HomeFence(member.Name, () => _cluster.ReachesMajority) { WhenLost = Drop };
        Lease = new MemberLease(journal.ConnectionString, Fence, () => _cluster.ReachesMajority, TimeProvider.System)
        {
            WhenBack = _interruption.Raise,
        };
        MakeTables(journal);
    }

    /// <summary>One member at a time: PostgreSQL refuses one of two that make the same table at once.</summary>
    public static void MakeTables(Database journal) => journal.Change(Locks.Tables, connection =>
    {
        HomeFence.MakeTable(connection);
        BookCommits.MakeTable(connection);
    });

    public HomeFence Fence { get; }

    public MemberLease Lease { get; }

    /// <summary>What the database lacked when this member started.</summary>
    public IReadOnlyList<string> Losses { get; private set; } = [];

    /// <summary>It is there once this member has joined.</summary>
    public KeptBooks Books { get; private set; } = null!;

    public int SlotsHere => _here.Count;

    /// <summary>Ends when steps may have been cut short: a slot has come here, or the database was away.</summary>
    public Task NextInterruption => _interruption.Next;

    /// <summary>An organization that was taken in may bring open steps to a slot that is here already.</summary>
    public void ResumeSteps() => _interruption.Raise();

    /// <summary>Has an organization opened again, as after a failover, if it lives here.</summary>
    public void Reopen(TenantId tenant) => _here.GetValueOrDefault(EntityExtractor.ShardOf(tenant))?.Forget(tenant);

    /// <inheritdoc cref="ClusterMember.Ended"/>
    public Task Ended => _cluster.Ended;

    /// <summary>Whether the entities of a tenant live here.</summary>
    public bool HasSlotOf(TenantId tenant) => HasSlot(EntityExtractor.ShardOf(tenant));

    public bool HasSlot(int slot) => _here.ContainsKey(slot);

    /// <summary>Whether a tenant lives here, and everything it needs is open.</summary>
    public bool IsHome(TenantId tenant) =>
        _here.TryGetValue(EntityExtractor.ShardOf(tenant), out var home)
        && (tenant == MembershipRules.Node || home.IsOpen(tenant));

    /// <summary>Whether a member takes requests.</summary>
    public bool IsReady(Address member) => _map.Ready.ContainsKey(member);

    /// <inheritdoc cref="HomeMap.Slot.Moved"/>
    public Task NextMove(TenantId tenant) => _map.Slots[EntityExtractor.ShardOf(tenant)].Moved.Next;

    /// <summary>Joins the other members. When it returns, any entity can be asked.</summary>
    public async Task JoinAsync(GrowrNode node)
    {
        var system = node.Actors;
        (_system, _region) = (system, new EntityRouter(system).Region);
        await _cluster.JoinAsync(system, node.Stopping);
        Books = new KeptBooks(node, this, _disk);
        Run(Lease.KeepAsync);
        Run(LeaveOnFaultAsync);
        system.ActorOf(Props.Create<DatabaseWitnessActor>(Lease, (Action)DatabaseCutOff), DatabaseWitnessActor.Name);
        if (_disk.Damage is { } damage)
            system.Log.Error("The books on this disk were damaged, and are fetched from the database: {0}", damage);
    }

    /// <summary>The node has opened its books, and compared them with the database.</summary>
    public void Begin(GrowrNode node, MemberCoreStorage cores)
    {
        _node = node;
        _metrics.Observe(node, this, _cluster);
        cores.HearLengths();
        Losses = OldDatabase.Losses(node, cores);
        _disk.Compared(isAhead: Losses.Count > 0);
        foreach (var loss in Losses)
            _system.Log.Error("{0}", loss);
    }

    /// <summary>From now on this member takes requests that others pass on, and organizations come here.</summary>
    public void TakeRequestsAt(Uri door)
    {
        var finder = Props.Create<HomeFinderActor>(_map, _region, (Action)RegionEnded);
        _finder = _system.ActorOf(finder, HomeFinderActor.Name);
        _door.SetResult(door);
        Run(stop => EachSecondAsync(LookAfterAsync, stop));
        Run(stop => EachSecondAsync(OpenWaitingAsync, stop));
        if (!Books.KeepsAll)
            Run(stop => EachSecondAsync(Books.FollowMembersAsync, stop));
        // The services end before these loops do.
        var scheduler = _node.Get<Scheduler>();
        Run(stop => EachSecondAsync(() => FindWorkOfArrivedAsync(scheduler), stop));
        var rehearsal = new HomeRehearsal(_node);
        Run(stop => EachSecondAsync(() => Task.FromResult(rehearsal.TryRun()), stop));
    }

    public async ValueTask<Uri?> FindAsync(TenantId tenant)
    {
        var slot = EntityExtractor.ShardOf(tenant);
        while (true)
        {
            await Lease.RequireAsync(AnswerTime);
            var found = _map.Slots[slot].Found.Next;
            if (_here.TryGetValue(slot, out var home))
            {
                await OpenAsync(home, tenant);
                return null;
            }
            if (_map.Slots[slot].Door is { } door && door != await _door.Task)
                return door;
            _finder.Tell(new HomeFinderActor.Want(slot));
            if (await Task.WhenAny(found, Task.Delay(AnswerTime)) != found)
                throw new AskTimeoutException($"The home of {tenant} does not answer.");
        }
    }

    public ValueTask RequireCurrentAsync() => Lease.RequireAsync(AnswerTime);

    public void Forget(TenantId tenant) => _map.Slots[EntityExtractor.ShardOf(tenant)].Door = null;

    /// <summary>Ends when this member can pass on or answer any request, whatever happens on other members.</summary>
    /// <exception cref="AskTimeoutException">It cannot.</exception>
    public async Task AnswerAsync()
    {
        await Lease.RequireAsync(TimeSpan.Zero);
        await _region.Ask<ActorIdentity>(new Identify(null), AnswerTime);
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await Task.WhenAll(_running);
        await _cluster.DisposeAsync();
        _metrics.Dispose();
    }

    /// <summary>Takes a slot over. From then on everything that its former home stored is read.</summary>
    /// <exception cref="FencedException">This member is cut off from the others.</exception>
    internal async Task<HomeReplies.Place> TakeAsync(int slot)
    {
        var door = await _door.Task;
        await _taking.WaitAsync();
        try
        {
            await Task.Run(() =>
            {
                using var connection = _journal.OpenForWriting();
                Fence.Take(connection, [slot]);
                // The former home may have stopped an organization that goes back, whose books must not grow.
                ((OrganizationRows)_node.Folder.Organizations).Refresh();
            });
        }
        finally
        {
            _taking.Release();
        }
        return new HomeReplies.Place(_member.Name, door.ToString());
    }

    internal void Open(int slot)
    {
        _here[slot] = new SlotHome(_node, _arrived.Enqueue);
        if (EntityExtractor.ShardOf(MembershipRules.Node) == slot)
            _arrived.Enqueue(MembershipRules.Node);
        // An organization that is moving to another host is never opened, but it stands still until its last copy.
        foreach (var moving in _node.Organizations.Where(organization => organization.Move is { LastCopy: null }))
            if (EntityExtractor.ShardOf(moving.Id) == slot)
                _arrived.Enqueue(moving.Id);
        _metrics.Takeovers.Add(1);
        _interruption.Raise();
    }

    /// <returns>Whether it was open.</returns>
    internal bool Close(int slot)
    {
        _here.TryRemove(slot, out var home);
        home?.Close();
        return home is not null;
    }

    /// <summary>Ends all entities of a slot that another member has taken: they may lack what it has stored.</summary>
    private void Drop(int slot)
    {
        AwakeEntities.In(_system).Withdraw(slot);
        _system.ActorSelection($"/system/sharding/{EntityRouter.RegionName}/{slot}/*").Tell(PoisonPill.Instance);
        if (Close(slot))
            _metrics.Fences.Add(1);
    }

    private async ValueTask OpenAsync(SlotHome home, TenantId tenant)
    {
        if (IsHome(tenant))
            return;
        if (!_node.Has(tenant))
            await _node.RefreshAsync();
        if (_node.Has(tenant))
            await home.OpenAsync(tenant);
    }

    /// <summary>Sees to it that every organization has a home, and none on a disk that fails.</summary>
    private Task LookAfterAsync()
    {
        var tenants = _node.Organizations.Select(one => one.Id).Append(MembershipRules.Node);
        foreach (var slot in tenants.Select(EntityExtractor.ShardOf).Distinct())
            if (_map.Slots[slot].Door is null)
                _finder.Tell(new HomeFinderActor.Want(slot));
        return _map.Ready.Count > 1 && _disk.Fault is { } fault ? Task.FromException(fault) : Task.CompletedTask;
    }

    /// <summary>Opens the organizations that live here and that no client has asked for, one at a time.</summary>
    private async Task OpenWaitingAsync()
    {
        foreach (var tenant in _node.Organizations.Select(one => one.Id).Where(one => !IsHome(one) && _node.Has(one)))
            try
            {
                if (!Lease.IsValid || !_here.TryGetValue(EntityExtractor.ShardOf(tenant), out var home))
                    continue;
                await home.OpenAsync(tenant);
                if (_node.Has(tenant))
                    await _node.BooksOf(tenant).CaughtUpIfHereAsync();
            }
            catch (AskTimeoutException late)
            {
                _node.Settings.Log.LogWarning(late, "{Tenant} is not open yet, and is tried again", tenant);
            }
    }

    /// <summary>A take-over brings many organizations, and those of one second share one search of each job.</summary>
    private Task FindWorkOfArrivedAsync(Scheduler scheduler)
    {
        var newcomers = new HashSet<TenantId>();
        while (_arrived.TryDequeue(out var tenant))
            newcomers.Add(tenant);
        if (newcomers.Count > 0)
            scheduler.FindWorkOf(newcomers);
        return Task.CompletedTask;
    }

    /// <summary>A member that must end hands its slots over first: its open requests may take long to fail.</summary>
    private async Task LeaveOnFaultAsync(CancellationToken stop)
    {
        await Task.WhenAny(Ended).WaitAsync(stop);
        if (!Ended.IsFaulted)
            return;
        Lease.End();
        foreach (var slot in _map.Slots)
        {
            slot.Found.Raise();
            slot.Moved.Raise();
        }
        await CoordinatedShutdown.Get(_system).Run(CoordinatedShutdown.ClrExitReason.Instance).WaitAsync(stop);
    }

    private void DatabaseCutOff() =>
        _cluster.End(new UserError("This member cannot reach the database while others can, so it leaves its "
            + "organizations to them. Check its connection to the database, then start it again."));

    // Akka.Cluster.Sharding 1.5.73 to 1.5.75 can lose its region for good while a cluster forms.
    private void RegionEnded()
    {
        if (CoordinatedShutdown.Get(_system).ShutdownReason is null)
            _cluster.End(new UserError("This member has lost its place in the cluster, so it stops. Start it again."));
    }

    /// <summary>Runs work without which the member must not go on: its failure ends the process.</summary>
    private void Run(Func<CancellationToken, Task> work) =>
        _running.Add(Task.Run(async () =>
        {
            try
            {
                await work(_stopping.Token);
            }
            catch (Exception fault)
            {
                if (!_stopping.IsCancellationRequested)
                    _cluster.End(fault);
            }
        }));

    private static async Task EachSecondAsync(Func<Task> work, CancellationToken stop)
    {
        for (; ; await Task.Delay(TimeSpan.FromSeconds(1), stop))
            await work().WaitAsync(stop);
    }

    private static readonly TimeSpan AnswerTime = TimeSpan.FromSeconds(5);
}
