using Microsoft.Extensions.Time.Testing;

namespace Growr.Actors.Tests.Swarm;

/// <summary>A fake clock that tells when a new timer has been set, so that a test does not move it too early.</summary>
internal sealed class WatchedTime : FakeTimeProvider
{
    private TaskCompletionSource? _next;

    /// <summary>Does something that makes a node create a timer, and returns once the node has set it.</summary>
    public async Task<T> WithNewTimerAsync<T>(Func<Task<T>> act)
    {
        var isSet = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Volatile.Write(ref _next, isSet);
        var result = await act();
        await isSet.Task.WaitAsync(SwarmNode.Within);
        return result;
    }

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        new WatchedTimer(base.CreateTimer(callback, state, dueTime, period), Interlocked.Exchange(ref _next, null));

    private sealed class WatchedTimer(ITimer timer, TaskCompletionSource? isSet) : ITimer
    {
        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            var isChanged = timer.Change(dueTime, period);
            isSet?.TrySetResult();
            return isChanged;
        }

        public void Dispose() => timer.Dispose();

        public ValueTask DisposeAsync() => timer.DisposeAsync();
    }
}
