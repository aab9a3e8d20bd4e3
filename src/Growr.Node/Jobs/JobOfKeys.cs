using Akka.Actor;
using Growr.Actors.Common;

namespace Growr.Node.Jobs;

/// <summary>
/// Work in the background. Each key has one run at a time, so a slow key delays no other. A job keeps no timer: a run
/// returns what comes next. If it throws, the scheduler logs the fault and runs the key again.
/// </summary>
/// <typeparam name="TKey">It is compared by value and printed in the log, so it holds no personal data.</typeparam>
internal abstract class Job<TKey>(string name) : Job(name) where TKey : notnull
{
    public override bool WaitsForOpening =>
        typeof(TKey) == typeof(TenantId) || typeof(TKey).IsAssignableTo(typeof(ITenantKey));

    /// <summary>Does what is due for a key. Only the scheduler calls it on a running node.</summary>
    public abstract Task<Next> RunAsync(TKey key, CancellationToken stop);

    /// <summary>
    /// The keys that may have work which nobody has announced, such as a change on another cluster member. It is asked
    /// at the start, and every <see cref="Job.FindEvery"/>. It is also asked when organizations move here, and then the
    /// keys of other organizations are ignored.
    /// </summary>
    public virtual Task<IEnumerable<TKey>> FindAsync() => Found(new WholeNode() is TKey only ? [only] : []);

    /// <summary>Runs a key soon. A key that is running runs once more.</summary>
    public void Wake(TKey key) => Scheduler.Tell(new SchedulerActor.Wake(this, key), ActorRefs.NoSender);

    /// <summary>
    /// A request waits for a key: it goes before the others until its next pause. This wakes nothing. Calls from other
    /// jobs are ignored, because those work for all organizations at once.
    /// </summary>
    public void Prioritize(TKey key)
    {
        if (!IsInBackground)
            Scheduler.Tell(new SchedulerActor.Prioritize(this, key), ActorRefs.NoSender);
    }

    /// <summary>Runs a key now, and ends when it has nothing due. It does nothing while the job is off.</summary>
    public Task RunNowAsync(TKey key) => Scheduler.IsNobody()
        ? Task.CompletedTask
        : Scheduler.Ask(new SchedulerActor.RunNow(this, key), Stopping);

    /// <summary>A key that has an organization opens it, and runs only on the cluster member that serves it.</summary>
    protected virtual TenantId? OwnerOf(TKey key) => TenantIn(key);

    /// <summary>Drops what is kept in memory for a key whose organization is not served here.</summary>
    protected virtual void Forget(TKey key) { }

    /// <summary>The keys that an organization's events wake. By default these are its waiting keys.</summary>
    protected virtual IEnumerable<TKey> WokenBy(TenantId tenant, IEnumerable<TKey> waiting) => waiting;

    protected static Task<IEnumerable<TKey>> Found(IEnumerable<TKey> keys) => Task.FromResult(keys);

    internal sealed override async Task<Next> RunKeyAsync(object key, JobPlace place)
    {
        if (OwnerOf((TKey)key) is not { } tenant)
            return await RunAsync((TKey)key, Stopping);
        await place.Open(tenant).WaitAsync(Stopping);
        if (place.Serves(tenant))
            return await RunAsync((TKey)key, Stopping);
        Forget((TKey)key);
        return Next.Done;
    }

    internal sealed override async Task<object[]> FindKeysAsync(IReadOnlySet<TenantId>? newcomers) =>
    [
        .. (await FindAsync()).Distinct()
            .Where(key => newcomers is null || TenantIn(key) is not { } tenant || newcomers.Contains(tenant)),
    ];

    internal override void ForgetAllOf(TenantId tenant)
    {
        if (tenant is TKey key) Forget(key);
    }

    internal sealed override object[] KeysWokenBy(TenantId tenant, IEnumerable<object> known) =>
        [.. WokenBy(tenant, known.OfType<TKey>().Where(key => OwnerOf(key) == tenant))];

    private static TenantId? TenantIn(TKey key) => key as TenantId? ?? (key as ITenantKey)?.Tenant;
}

/// <summary>A key of a job that belongs to an organization.</summary>
internal interface ITenantKey
{
    TenantId Tenant { get; }
}
