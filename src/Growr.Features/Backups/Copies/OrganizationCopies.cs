using System.Collections.Concurrent;
using Growr.Features.Backups.Archives;
using Growr.Features.Backups.Places;
using Growr.Features.Operating;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Backups;

/// <summary>
/// Sends organizations their copies. A copy is a backup that contains one organization. After a move, one more is made:
/// the last copy, with which the organization goes on elsewhere. See also docs/internals/moving.md.
/// </summary>
/// <remarks>
/// Each run derives the <c>MoveStage</c> from stored data, so it goes on after a crash.
/// <list type="number">
/// <item>It waits up to two minutes for running requests, and <c>Departures</c> sets the fence.</item>
/// <item><c>BackupRun</c> writes the last copy, sends it and reads it back. An unfinished one is made again, 30 seconds
/// after its start at the earliest.</item>
/// <item><c>Departures</c> lists the move among the node's keys, and then names the last copy in the
/// organization.</item>
/// </list>
/// <c>ResumeOrganization</c> removes the move and the fence, and after the last step holds payouts.
/// </remarks>
internal sealed class OrganizationCopies(GrowrNode node, CopyStore store, ILogger<OrganizationCopies> log)
    : Job<TenantId>("backups"), IDisposable
{
    private static readonly TimeSpan RequestsEndWithin = TimeSpan.FromMinutes(2);

    private readonly ConcurrentDictionary<TenantId, string> _progress = [];
    private readonly SemaphoreSlim _writing = new(1);

    /// <inheritdoc cref="BackupJob.RunsInDoubt"/>
    public override bool RunsInDoubt => true;

    /// <summary>Removes what a crash has left, also of organizations that make no further copy here.</summary>
    public Task DropDraftsAsync() =>
        Task.Run(() => PrivateFile.RemoveFolder(NodePlace.Of(node.Settings).In(BackupRun.CopyDraftFolder)));

    public override async Task<IEnumerable<TenantId>> FindAsync() => (await store.OwnersAsync()).Where(IsCopiedHere);

    public override async Task<Next> RunAsync(TenantId tenant, CancellationToken stop)
    {
        await node.OpenAsync(tenant).WaitAsync(stop);
        if (!IsCopiedHere(tenant) || await store.FindAsync(tenant) is not { Stage: not MoveStage.Ended } plan)
            return Next.Done;
        if (plan.Stage == MoveStage.LastCopyStored)
        {
            node.Tenancy.Departures.NoteLastCopy(tenant, plan.Organization.Move!, plan.State.Current!.Name);
            // The keys of the node's next backup list the move.
            await node.Get<BackupJob>().RequestAsync();
            return Next.Done;
        }
        if (!plan.IsDue(node.Now))
            return Next.At(plan.NextAt);
        if (plan.Stage == MoveStage.AwaitsLastCopy)
            await FenceAsync(tenant, stop);
        try { await CopyAsync(plan, stop); }
        catch (RefusedError refused) when (refused.Refusal.Code == Codes.NotFound)
        {
            log.LogInformation("{Tenant}: Its copies were turned off while one was being made.", tenant);
        }
        finally { _progress.TryRemove(tenant, out _); }
        Wake(tenant);
        return Next.Done;
    }

    public async Task RequestAsync(TenantId tenant)
    {
        await store.RequestAsync(tenant);
        Wake(tenant);
    }

    /// <returns>False if there is no such alert.</returns>
    public async Task<bool> ResolveAsync(TenantId tenant, string id)
    {
        if (await store.FindAsync(tenant) is not { } plan
            || plan.Alerts.FirstOrDefault(open => open.Id == id) is not { } alert)
            return false;
        await store.ChangeStateAsync(plan.Row, state => state.Resolving(alert));
        await RequestAsync(tenant);
        return true;
    }

    public async Task<BackupStatus> StatusAsync(TenantId tenant) =>
        (await store.FindAsync(tenant))?.StatusAt(node.Now, _progress.GetValueOrDefault(tenant))
        ?? new(Place: null, Recipient: null, LastGoodAt: null, IsOverdue: true, IsDue: false, null, null, []);

    public void Dispose() => _writing.Dispose();

    // The scheduler would pass over an organization that has moved, since the node no longer serves it.
    protected override TenantId? OwnerOf(TenantId key) => null;

    // A node whose data may be outdated must not send it as the newest copy.
    private bool IsCopiedHere(TenantId tenant) => node.Homes?.HasSlotOf(tenant) != false && !node.Settings.IsDrill
        && node.WhyStopped(tenant) is null && !node.Get<SendingHold>().IsOn;

    private async Task FenceAsync(TenantId tenant, CancellationToken stop)
    {
        // A request that takes longer has not been acknowledged, and the fence refuses its events.
        await node.Get<Gate>().Running.EndedAsync(tenant).WaitAsync(RequestsEndWithin, stop)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        node.Tenancy.Departures.Fence(tenant);
        // The books should be closed at their final length, but one that is out of service must not stop the move.
        if (node.Books.GetValueOrDefault(tenant) is { } books)
            await books.StatesAsync();
    }

    private async Task CopyAsync(CopyPlan plan, CancellationToken stop)
    {
        var tenant = plan.Organization.Id;
        var to = plan.Destination;
        var place = new BucketPlace(to.Address(), to.AccessKey, to.SecretKey) { Web = node.Web };
        // An admin's bucket must not put the node on hold, so a newer copy in it is only an alert.
        var keeper = new BackupKeeper(
            place, plan.Row.Id, node.Settings.Clock, change => store.ChangeStateAsync(plan.Row, change))
        {
            IsStart = false,
        };
        await keeper.ChangeStateAsync(state =>
            state with { Wish = plan.Wish, TriedAt = node.Now, Stage = BackupStage.Begun });
        var run = new BackupRun(node, place, keeper, plan.Wish, progress => _progress[tenant] = progress, stop)
        {
            Organization = tenant,
            Writing = _writing,
        };
        var after = await LookForLaterHostAsync(plan, place, stop) is { } reason
            ? await keeper.ChangeStateAsync(state =>
                state with { Stage = BackupStage.Failed, Fault = $"The backup failed. {reason}" })
            : await run.RunAsync(isRequested: true);
        if (after.Fault is { } fault && fault != plan.State.Fault)
            log.LogWarning("{Tenant}: {CopyFault}", tenant, fault);
    }

    /// <summary>It must succeed before each copy, which would make that host look like an earlier one.</summary>
    /// <returns>Why the bucket cannot be listed; null if it was, or need not be.</returns>
    private async Task<string?> LookForLaterHostAsync(CopyPlan plan, BucketPlace place, CancellationToken stop)
    {
        if (plan is not { Stage: MoveStage.NotMoving, State.Kept: [var newest, ..] })
            return null;
        IEnumerable<string> files;
        try { files = (await place.ListAsync(stop)).Keys; }
        catch (UserError fault) { return fault.Message; }
        var ofNode = node.Keys.Writer("identity").KeyPair.PublicKey.ToHex()[..BackupName.IdChars];
        if (LaterWriters.FirstIn(files, newest.At, [ofNode, .. await store.IdsAsync()]) is { } writer)
            await node.Get<LaterHosts>().NoteAsync(plan.Organization.Id, $"growr-{writer}");
        return null;
    }
}
