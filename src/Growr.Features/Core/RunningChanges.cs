using System.Collections.Concurrent;
using Growr.Actors.Tenancy;

namespace Growr.Features.Core;

/// <summary>The commands and uploads that are under way, so that an organization's last copy can wait for them.
/// </summary>
internal sealed class RunningChanges
{
    private readonly ConcurrentDictionary<Task, TenantId> _running = [];

    public Entry Begin(TenantId tenant)
    {
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _running[ended.Task] = tenant;
        return new(this, ended);
    }

    /// <summary>Operators and investors belong to no organization, and can change any.</summary>
    public Task EndedAsync(TenantId tenant) => Task.WhenAll(
        from change in _running where change.Value == tenant || change.Value == MembershipRules.Node select change.Key);

    internal sealed class Entry(RunningChanges changes, TaskCompletionSource ended) : IDisposable
    {
        public void Dispose()
        {
            changes._running.TryRemove(ended.Task, out _);
            ended.SetResult();
        }
    }
}
