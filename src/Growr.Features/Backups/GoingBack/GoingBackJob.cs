using System.Collections.Concurrent;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Node.Telemetry;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// Takes organizations back to backups while the others work. It runs in every process, and each run takes the next
/// step that the organization's <see cref="GoingBack"/> gives it: as the process that has the backup, as the home, or
/// as one that must forget. So it goes on after any crash.
/// </summary>
/// <remarks>
/// The process with the backup tells the admins, and stops the organization when that is allowed or due. The home ends
/// its requests, sets the fence and closes its books. The first process then keeps the present state and replaces the
/// data. The home ends the entities that know the earlier data, and repeats the erasures. Each process holds the
/// organization as stopped until it has forgotten what it remembers.
/// </remarks>
internal sealed class GoingBackJob : Job<TenantId>
{
    // A backup that kills the process must not keep the node down.
    private const int TriesMax = 3;

    // An organization whose data is still whole must not stand still for long.
    private static readonly TimeSpan OutageMax = TimeSpan.FromMinutes(10);

    private readonly GrowrNode _node;
    private readonly StoppedOrganizations _stopped;
    private readonly ILogger _log;
    private readonly ConcurrentDictionary<TenantId, bool> _reopened = [];

    // By the ID of the request.
    private readonly ConcurrentDictionary<string, DateTimeOffset> _firstOutages = [];

    public GoingBackJob(GrowrNode node, StoppedOrganizations stopped, ILogger<GoingBackJob> log) : base("going-back")
    {
        _node = node;
        _stopped = stopped;
        _log = log;
        node.Guard.OnGoingBack = Wake;
    }

    /// <summary>An interrupted load must be ended then too, because it holds up backups.</summary>
    public override bool RunsInDoubt => true;

    public override bool WaitsForOpening => false;

    protected override TimeSpan EndWithin => Timeout.InfiniteTimeSpan;

    private NodePlace Data => NodePlace.Of(_node.Settings);

    public override Task<IEnumerable<TenantId>> FindAsync() => Found(_node.Organizations
        .Where(one => one.GoingBack is { } back && (!back.IsOver || _node.Guard.IsGoingBack(one.Id)))
        .Select(one => one.Id).Concat(GoingBackFolder.All(Data).Select(folder => folder.Tenant)));

    protected override TenantId? OwnerOf(TenantId key) => null;

    public override async Task<Next> RunAsync(TenantId tenant, CancellationToken stop)
    {
        (_node.Folder.Organizations as OrganizationRows)?.Refresh();
        var folder = new GoingBackFolder(Data, tenant);
        var organization = _node.FindOrganization(tenant);
        Tidy(folder, organization);
        if (organization is null) return Next.Done;
        if (organization.GoingBack is not { Holds: true }) await FollowAsync(organization, stop);
        if (Directory.Exists(folder.Waiting) && !_node.Settings.Clock.IsInDoubt)
            return await AskAsync(organization, folder);
        if (organization.GoingBack is not { IsOver: false } back) return Next.Done;
        var hasBackup = Directory.Exists(folder.AskedAs(back.Id));
        var command = new CommandId(Ids.NewRandom());
        switch (back.Stage)
        {
            case GoingBackStage.Waiting when organization.Move is not null:
                return Take(tenant, new GoingBackStep.Cancel(back.Id) { Command = command });
            case GoingBackStage.Waiting when !back.IsAllowed && _node.Guard.IsDamaged(organization):
                return Take(tenant, new GoingBackStep.Allow(back.Id) { Command = command });
            case GoingBackStage.Waiting when hasBackup && back.IsDue(_node.Now) && !_node.Settings.Clock.IsInDoubt:
                return Take(tenant, new GoingBackStep.Stop(back.Id) { Command = command });
            case GoingBackStage.Stopping when IsHome(tenant):
                var closed = await _stopped.CloseAsync(organization, stop);
                return Take(tenant, new GoingBackStep.Close(back.Id, closed) { Command = command });
            case GoingBackStage.Keeping or GoingBackStage.Storing when hasBackup:
                return await LoadAsync(organization, folder, stop);
            case GoingBackStage.Opening when IsHome(tenant):
                await _stopped.EndEntitiesAsync(tenant);
                _log.LogInformation("{Organization} has gone back to its backup. The state from before is in {Folder}.",
                    organization.Label, back.KeptIn);
                return Take(tenant, new GoingBackStep.Open(back.Id) { Command = command });
            default:
                // This member may become its home at any moment.
                return back.Holds && _node.Homes is not null ? Next.After(TimeSpan.FromSeconds(1)) : Next.Done;
        }
    }

    private bool IsHome(TenantId tenant) => _node.Homes?.HasSlotOf(tenant) != false;

    // A refusal means that somebody else was quicker, and the next run sees what they did.
    private Next Take(TenantId tenant, GoingBackStep step)
    {
        _node.ChangeOrganization(tenant, step);
        return Next.Now;
    }

    private async Task FollowAsync(Organization organization, CancellationToken stop)
    {
        var tenant = organization.Id;
        if (organization.GoingBack is not null && _node.Guard.IsGoingBack(tenant))
        {
            await _stopped.ReopenAsync(organization);
            _reopened[tenant] = true;
        }
        if (_reopened.ContainsKey(tenant) && IsHome(tenant) && !_node.Guard.HasStopped(tenant))
            await _stopped.GoOnAsync(tenant, stop);
        _reopened.TryRemove(tenant, out _);
        // This is asked at every run, so a crash before it leaves no replaced key behind.
        if (organization.GoingBack is not null && IsHome(tenant) && !_node.Guard.HasStopped(tenant))
            await _node.Get<DataKeys>().FinishRotationAsync(tenant);
    }

    private async Task<Next> AskAsync(Organization organization, GoingBackFolder folder)
    {
        var handed = HandedCopy.In(folder.Waiting) ?? throw new IOException($"{folder.Waiting} is incomplete.");
        var ask = new GoingBackStep.Ask(handed.Id, handed.At) { Command = new(handed.Id) };
        var refusal = (_node.ChangeOrganization(organization.Id, ask) as Answer<Organization>.Refused)?.Refusal.Message;
        if (refusal is not null)
        {
            _log.LogWarning("{Organization} cannot go back. {Reason}", organization.Label, refusal);
            GoingBackFolder.Destroy(folder.Waiting);
            return Next.Now;
        }
        // The contacts of a damaged organization may not open, and it does not wait for anybody.
        if (!_node.Guard.HasStopped(organization.Id))
            await _node.Get<Outbox>().TellAsync(Notice.GoingBackAsked, null, organization.Id, ask.Command);
        Directory.Move(folder.Waiting, folder.AskedAs(handed.Id));
        FolderFlush.Flush(folder.Root);
        return Next.Now;
    }

    private async Task<Next> LoadAsync(Organization organization, GoingBackFolder folder, CancellationToken stop)
    {
        var back = organization.GoingBack!;
        var asked = folder.AskedAs(back.Id);
        var tries = Directory.GetFiles(asked, "try-*").Length;
        if (tries == TriesMax) return GiveUp(organization.Id, asked, $"It has failed {TriesMax} times.");
        PrivateFile.Write(new(asked), new($"try-{tries}", []));
        var progress = new Progress(line => _log.LogInformation("{Tenant}: {Progress}", organization.Id, line), stop);
        var load = new GoingBackLoad(_node, organization, folder, progress, stop);
        try
        {
            // It blocks for a long time, so it must not take a thread from requests.
            await Task.Factory.StartNew(load.Run, stop, TaskCreationOptions.LongRunning, TaskScheduler.Default);
            return Next.Now;
        }
        catch (UserError refused) when (!stop.IsCancellationRequested && !refused.MayPass)
        {
            return GiveUp(organization.Id, asked, refused.Message);
        }
        catch (Exception fault) when (!stop.IsCancellationRequested)
        {
            _log.LogWarning("{Organization} has not gone back yet: {Fault}", organization.Label, FaultName.Of(fault));
            if (IsOutage(fault) && IsWorthWaiting(organization.Id)) File.Delete(Path.Combine(asked, $"try-{tries}"));
            return Next.After(AfterFault);
        }
    }

    /// <summary>A full disk or a failover says nothing against the backup, so it uses up no try.</summary>
    private static bool IsOutage(Exception? fault) => fault is not null
        && (fault is IOException or UserError { MayPass: true }
            || StorageFaults.Of(fault) is StorageFault.Gap or StorageFault.Failure
            || IsOutage(fault.InnerException));

    private bool IsWorthWaiting(TenantId tenant) => _node.FindOrganization(tenant)?.GoingBack is { } back
        && (back.Stage == GoingBackStage.Storing || _node.Now - _firstOutages.GetOrAdd(back.Id, _node.Now) < OutageMax);

    private Next GiveUp(TenantId tenant, string asked, string reason)
    {
        var id = HandedCopy.In(asked)?.Id ?? _node.FindOrganization(tenant)!.GoingBack!.Id;
        _node.ChangeOrganization(tenant, new GoingBackStep.Fail(id) { Command = new(Ids.NewRandom()) });
        var organization = _node.FindOrganization(tenant)!;
        _log.LogWarning("{Organization} has not gone back. {Reason} {Advice}", organization.Label, reason,
            organization.GoingBack!.Stage == GoingBackStage.Storing
                ? $"It stays stopped until you repeat the command with a backup, or with the kept state."
                : "Its data is as it was.");
        GoingBackFolder.Destroy(asked);
        return Next.Now;
    }

    /// <summary>Removes what a crash has left, and the copies that are no longer needed.</summary>
    private void Tidy(GoingBackFolder folder, Organization? organization)
    {
        if (!Directory.Exists(folder.Root)) return;
        PrivateFile.RemoveFolder(folder.Scratch);
        var back = organization?.GoingBack;
        var needed = back is { Stage: <= GoingBackStage.Storing } ? folder.AskedAs(back.Id) : null;
        var old = folder.Kept.Where(kept => organization is null
            || (back is not { Holds: true } && !(_node.Now - HandedCopy.In(kept)?.At < GoingBackFolder.KeptFor)));
        foreach (var copy in folder.Asked.Where(asked => asked != needed).Concat(old)) GoingBackFolder.Destroy(copy);
        if (organization is null) PrivateFile.RemoveFolder(folder.Root);
        else if (Directory.GetFileSystemEntries(folder.Root) is []) Directory.Delete(folder.Root);
    }
}
