using Growr.Actors.Common;
using Growr.Node.Jobs;

namespace Growr.Node.Running;

/// <summary>
/// Wakes the entities that have a step open: at the start, and whenever their work may have been interrupted by a
/// failover. In between it only keeps their list up to date.
/// </summary>
internal sealed class OpenStepsJob(GrowrNode node) : Job<WholeNode>("open-steps")
{
    private readonly Scheduler _scheduler = node.Get<Scheduler>();
    private Task _interrupted = Task.CompletedTask;

    public override TimeSpan FindEvery => TimeSpan.FromHours(1);

    public override TimeSpan AfterFault => TimeSpan.FromSeconds(10);

    protected override TimeSpan EndWithin => Timeout.InfiniteTimeSpan;

    public override async Task<Next> RunAsync(WholeNode key, CancellationToken stop)
    {
        if (!_interrupted.IsCompleted)
        {
            ProcessResumer.NoteOpen(node.Folder.Journal, stop);
            return Next.Done;
        }
        var next = node.Homes?.NextInterruption
            ?? Task.WhenAny([NodeFolder.Never, .. node.Folder.Databases.Select(database => database.NextServer)]);
        _ = next.ContinueWith(_ => GoOn(key), stop, TaskContinuationOptions.None, TaskScheduler.Default);
        await ProcessResumer.ResumeAsync(node.Actors, node.Folder.Journal,
            tenant => node.Homes?.HasSlotOf(tenant) != false && node.MoveOf(tenant) is null
                && !node.Guard.IsArriving(tenant) && !node.Guard.IsGoingBack(tenant), stop);
        _interrupted = next;
        return Next.Done;
    }

    private void GoOn(WholeNode key)
    {
        Wake(key);
        _scheduler.RetryFailed();
    }
}
