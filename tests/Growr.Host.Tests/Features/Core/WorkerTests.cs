using Growr.Features.Core.Work;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Core;

public sealed class WorkerTests
{
    [Fact]
    public async Task The_end_waits_for_a_running_round_and_begins_no_other()
    {
        using var worker = new Held();
        await worker.BeginAsync();
        await worker.Began.Task;
        var stopped = worker.StopAsync(CancellationToken.None);
        await worker.Told.Task;
        Assert.NotSame(stopped, await Task.WhenAny(stopped, Task.Delay(100)));
        worker.MayEnd.SetResult();
        await stopped;
        Assert.Null(await worker.Round("another"));
    }

    private sealed class Held() : Worker(IdleActors.System, "Held")
    {
        public TaskCompletionSource Began { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Told { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource MayEnd { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        protected override TimeSpan EndWithin => Timeout.InfiniteTimeSpan;

        public override Task<WorkerActor.Wake[]> FindAsync() => Task.FromResult<WorkerActor.Wake[]>([new("one")]);

        protected override async Task<TimeSpan?> RunAsync(string line, CancellationToken stop)
        {
            await using var told = stop.Register(() => Told.TrySetResult());
            Began.TrySetResult();
            await MayEnd.Task;
            return TimeSpan.Zero;
        }
    }
}
