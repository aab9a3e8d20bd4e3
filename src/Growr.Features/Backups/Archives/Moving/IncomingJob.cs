using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Node.Telemetry;
using Growr.Node.Tenancy;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// Takes in a <see cref="HandedCopy"/> while the other organizations work. Each copy gets one try, so one that kills
/// the process cannot keep the node down.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>The folder <c>arrival.waiting</c> becomes <c>arrival.running</c>, and the copy is checked again. The node's
/// backups fail until the organization is listed.</item>
/// <item><c>LiveLoad</c> stores and lists it, while <c>OrganizationGuard</c> holds it as stopped.</item>
/// <item>Its books are opened, the hold ends, and its missed days, jobs and open steps go on. After a crash, the next
/// start does this.</item>
/// </list>
/// </remarks>
internal sealed class IncomingJob(GrowrNode node, ILogger<IncomingJob> log) : Job<WholeNode>("incoming-organizations")
{
    /// <summary>The <see cref="IncomingOrganization"/> lies among the keys, which cluster members share.</summary>
    public const string StateName = "incoming.json";

    /// <summary>An interrupted try must be ended then too, because it holds up backups.</summary>
    public override bool RunsInDoubt => true;

    protected override TimeSpan EndWithin => Timeout.InfiniteTimeSpan;

    private NodePlace Data => NodePlace.Of(node.Settings);

    private string Waiting => Data.In(HandedCopy.WaitingName);

    private string Running => Data.In(HandedCopy.RunningName);

    /// <summary>The result differs after each try, so a backup can tell that none has run beside it.</summary>
    /// <exception cref="UserError">A try is running.</exception>
    public static string RequireIdle(NodePlace place) =>
        HandedCopy.HasKeys(place.In(HandedCopy.RunningName)) || GoingBackFolder.All(place).Any(one => one.IsLoading)
            ? throw Busy
            : Convert.ToHexString(PrivateFile.Steady(place.In($"{NodeFolder.CustodyName}/{StateName}")) ?? [])
                + string.Concat(GoingBackFolder.All(place).SelectMany(one => one.Kept).Order(StringComparer.Ordinal));

    public static UserError Busy => new("The node is taking in an organization. Make the backup when that has ended. "
        + "If the node has stopped meanwhile, start it first.");

    public override async Task<Next> RunAsync(WholeNode key, CancellationToken stop)
    {
        if (Directory.Exists(Running))
            return await EndAsync(stop);
        if (!Directory.Exists(Waiting) || node.Settings.Clock.IsInDoubt)
            return Next.Done;
        if (!await TrySettleAsync(stop))
            return Next.After(AfterFault);
        Directory.Move(Waiting, Running);
        FolderFlush.Flush(Data.Folder);
        try
        {
            // Only the first entity makes the journal's table.
            await JournalWriter.StartAsync(node.Actors);
            // It blocks for a long time, so it must not take a thread from requests.
            await Task.Factory.StartNew(() => Load(stop), stop, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        }
        catch (Exception fault) when (!stop.IsCancellationRequested)
        {
            log.LogWarning("The loading of a copy has failed: {Fault}", FaultName.Of(fault));
        }
        return await EndAsync(stop);
    }

    private void Load(CancellationToken stop)
    {
        var handed = HandedCopy.In(Running) ?? throw new UserError($"{Running} is incomplete.");
        Note(handed.Tenant, IncomingStage.Checking);
        // Investors' accounts are sealed with the node's own data key.
        var nodeKey = node.PersonKeys.Ring.NewestOf(MembershipRules.Node);
        var ofNode = OrganizationRestore.NoteOf(Data, node.Settings.Clock);
        var progress = new Progress(line => log.LogInformation("A copy is being checked. {Progress}", line), stop);
        var keys = HandedCopy.KeysIn(Running, node.Keys);
        var check =
            new ArchiveCheck(node.Features, HandedCopy.ArchiveIn(Running), keys, progress, handed.AcceptsDamage);
        var note = OrganizationRestore.OpenCopy(check, Data, handed.AcceptsDamage);
        using var copy = StagedCopy.Load(node.Features, check, note, Path.Combine(Running, "scratch"));
        try { CopyClashes.RequireArrival(node.Features, copy, Data, ofNode, isLive: true); }
        // Clashes name people, who must not get into the log.
        catch (UserError) { throw new UserError("It no longer fits this node. Repeat the command to see why."); }
        Note(handed.Tenant, IncomingStage.Storing);
        new LiveLoad(node, copy, nodeKey, stop).Run();
    }

    /// <summary>The list of organizations decides how a try has ended, also after a crash or a lost answer.</summary>
    private async Task<Next> EndAsync(CancellationToken stop)
    {
        if (!await TrySettleAsync(stop))
            return Next.After(AfterFault);
        // Backups go on from here, even if the organization can never be opened.
        HandedCopy.DestroyKeys(Running);
        node.Folder.Refresh();
        if (HandedCopy.In(Running) is { Tenant: var tenant, Name: var name })
            if (node.FindOrganization(tenant) is { Move: null } organization)
            {
                await OpenAsync(organization, stop);
                Note(tenant, IncomingStage.Done);
                log.LogInformation("{Organization} is taken in.", organization.Label);
            }
            else
            {
                Note(tenant, IncomingStage.Failed);
                log.LogWarning("{Organization} was not taken in, because its loading failed or was interrupted. What "
                    + "was stored is removed. Repeat growr restore --add --live.", name ?? tenant.Value);
            }
        node.Guard.HoldArriving(null);
        PrivateFile.RemoveFolder(Running);
        return Next.Now;
    }

    private async Task<bool> TrySettleAsync(CancellationToken stop)
    {
        // In short transactions first, because a file has one writer at a time.
        if (node.Folder.Journal.IsFile && UnfinishedArrival.In(node.PersonKeys.Custody) is { } left
            && node.FindOrganization(left.Tenant) is null)
            await new RowPurge(node.Tenancy.Tables).RunAsync(left.Tenant, [], stop);
        return UnfinishedArrival.TrySettle(node.Folder, node.Features);
    }

    /// <summary>Does for one organization what a start does for all. It can be repeated.</summary>
    private async Task OpenAsync(Organization organization, CancellationToken stop)
    {
        var tenant = organization.Id;
        foreach (var step in node.Features.All<OpeningStep>()) await step.RunAsync(node);
        if (node.Homes is not null)
        {
            // Its home does the rest, as after a failover.
            await node.RefreshAsync();
            return;
        }
        await node.OpenBooksAsync(tenant);
        var closing = organization.IsSandbox ? null : node.Dates.Closing;
        // The days since its copy are closed before anything new is dated.
        if (closing is not null) node.Dates.FallBehind(tenant);
        node.Guard.HoldArriving(null);
        closing?.Wake(tenant);
        node.Get<Scheduler>().FindWorkOf(new HashSet<TenantId> { tenant });
        await ProcessResumer.ResumeAsync(node.Actors, node.Folder.Journal, owner => owner == tenant, stop);
    }

    private void Note(TenantId tenant, IncomingStage stage) => node.PersonKeys.Custody.Change(keys =>
        keys.Write(StateName, new IncomingOrganization(tenant, stage, node.Now)));
}
