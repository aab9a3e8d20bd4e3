using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Growr.Actors.Common;
using Growr.Host.Tests.Support;
using Growr.Node.Jobs;
using Growr.Node.Telemetry;

namespace Growr.Host.Tests.Node.Jobs;

public sealed class SchedulerTests : IDisposable
{
    private readonly TenantId _kisumu = new(Ids.NewRandom()), _busia = new(Ids.NewRandom());
    private readonly TestClock _clock = new();
    private readonly StringWriter _log = new();
    private readonly Meter _meter = new("Tests");
    private readonly TaskCompletionSource<Next> _held = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Scheduler _scheduler;
    private volatile bool _isHome = true;

    public SchedulerTests() =>
        _scheduler = BareScheduler.On(_clock, new NodeLog(_log), _meter, new(_ => _isHome));

    public void Dispose() => _meter.Dispose();

    [Fact]
    public async Task A_key_runs_again_when_the_clock_has_passed_its_pause()
    {
        var job = await StartAsync(new(_ => Next.After(TimeSpan.FromSeconds(10))) { Keys = [_kisumu] });
        Assert.Equal([10, 20], await SecondsOfRunsAsync(job, 25));
    }

    [Fact]
    public async Task Retries_back_off_even_when_the_key_is_found_again_and_are_given_up()
    {
        var pauses = Backoff.Doubling(TimeSpan.FromSeconds(10), TimeSpan.FromSeconds(35)) with { TriesMax = 4 };
        var job = await StartAsync(new(_ => Next.Retry(pauses)) { Keys = [_kisumu] });
        Assert.Equal([10, 30, 65], await SecondsOfRunsAsync(job, 119));
    }

    [Fact]
    public async Task A_distant_instant_is_looked_at_every_minute_because_the_clock_may_be_set()
    {
        var due = _clock.GetUtcNow().AddSeconds(90);
        var job = await StartAsync(new(_ => _clock.GetUtcNow() < due ? Next.At(due) : Next.Done));
        await job.RunNowAsync(_kisumu);
        Assert.Equal([60, 90], await SecondsOfRunsAsync(job, 200));
    }

    [Fact]
    public async Task A_key_that_is_woken_in_its_rest_runs_once_after_it()
    {
        var job = await StartAsync(new(_ => Next.Rest(TimeSpan.FromSeconds(3))) { Keys = [_kisumu] });
        job.Wake(_kisumu);
        job.Wake(_kisumu);
        Assert.Equal([3], await SecondsOfRunsAsync(job, 10));
        Assert.Equal(2, job.Runs.Count);
    }

    [Fact]
    public async Task A_failing_key_is_logged_without_the_message_and_counted_until_it_works()
    {
        var fixedAt = _clock.GetUtcNow().AddSeconds(20);
        var job = await StartAsync(
            new(_ => _clock.GetUtcNow() < fixedAt ? throw new FormatException("Amina") : Next.Done));
        await job.RunNowAsync(_kisumu);
        Assert.Equal(1, Gauges.Read(_meter, "growr.jobs.failing"));
        Assert.Equal([5, 10, 15, 20], await SecondsOfRunsAsync(job, 30));
        Assert.Equal(0, Gauges.Read(_meter, "growr.jobs.failing"));
        Assert.Equal(
            from count in (int[])[1, 2, 4]
            select $"growr: The job sample failed for {_kisumu} at try {count}, and is tried again (FormatException)",
            $"{_log}".Split('\n', StringSplitOptions.RemoveEmptyEntries));
    }

    [Fact]
    public async Task Jobs_with_one_name_are_counted_together_and_each_takes_only_its_own_count_away()
    {
        var first = await StartAsync(new(Fail) { Keys = [_kisumu] });
        await StartAsync(new(Fail) { Keys = [_kisumu, _busia] });
        Assert.Equal(3, Gauges.Read(_meter, "growr.jobs.failing"));
        await first.StopAsync();
        await _scheduler.IdleAsync();
        Assert.Equal(2, Gauges.Read(_meter, "growr.jobs.failing"));

        static Next Fail(TenantId key) => throw new FormatException(key.Value);
    }

    [Fact]
    public async Task A_slow_key_delays_no_other_and_runs_once_more_for_all_that_woke_it()
    {
        var job = await StartAsync(new(key => key == _kisumu ? _held.Task : Task.FromResult(Next.Done)));
        for (var times = 0; times < 4; times++)
            job.Wake(_kisumu);
        var idle = _scheduler.IdleAsync();
        await job.RunNowAsync(_busia);
        Assert.False(idle.IsCompleted);
        _held.SetResult(Next.Done);
        await idle;
        Assert.Equal(2, job.Runs.Count(key => key == _kisumu));
    }

    [Fact]
    public async Task Keys_take_turns_where_only_one_may_run()
    {
        var runs = 0;
        var job = await StartAsync(new(_ => ++runs < 3 ? Next.Now : Next.Done) { Keys = [_kisumu, _busia], Max = 1 });
        Assert.Equal([_kisumu, _busia, _kisumu, _busia], job.Runs);
    }

    [Fact]
    public async Task An_organization_is_worked_for_only_once_it_has_moved_here()
    {
        _isHome = false;
        var job = await StartAsync(new(_ => Next.Done) { Keys = [_kisumu] });
        Assert.Empty(job.Runs);
        _isHome = true;
        _scheduler.FindWorkOf(new HashSet<TenantId> { _kisumu });
        Assert.Equal(_kisumu, await job.FirstRun);
    }

    [Fact]
    public async Task Newcomers_share_one_search_which_wakes_only_them_and_does_not_delay_the_regular_one()
    {
        var settled = new TenantId("settled");
        var job = await StartAsync(new(_ => Next.Done) { Keys = [_kisumu, settled, _busia], Max = 1 });
        Assert.Empty(await SecondsOfRunsAsync(job, 30));
        _scheduler.FindWorkOf(new HashSet<TenantId> { _kisumu, _busia });
        await _scheduler.IdleAsync();
        Assert.Equal([_kisumu, _busia], job.Runs.Skip(3));
        Assert.Equal(2, job.Searches);
        Assert.Equal([30, 30, 30], await SecondsOfRunsAsync(job, 65));
    }

    [Fact]
    public async Task A_key_for_which_a_request_waits_passes_all_others_and_a_long_run()
    {
        var runs = 0;
        var job = await StartAsync(
            new(key => key != _busia ? _held.Task : Task.FromResult(++runs < 2 ? Next.Now : Next.Done)) { Max = 1 });
        job.Wake(_kisumu);
        await job.FirstRun;
        for (var other = 0; other < 100; other++)
            job.Wake(new TenantId($"other-{other}"));
        var awaited = job.RunNowAsync(_busia);
        job.Prioritize(_busia);
        await awaited.WaitAsync(TimeSpan.FromMinutes(1));
        Assert.Equal([_kisumu, _busia, _busia], job.Runs);
        _held.SetResult(Next.Done);
        await _scheduler.IdleAsync();
        Assert.Equal(103, job.Runs.Count);
    }

    [Fact]
    public async Task Another_job_cannot_move_a_key_ahead()
    {
        var job = await StartAsync(new(_ => _held.Task) { Max = 1 });
        var last = new TenantId("last");
        var other = await StartAsync(new(key =>
        {
            job.Prioritize(key);
            return Next.Done;
        }));
        foreach (var key in (TenantId[])[_kisumu, _busia, last])
            job.Wake(key);
        await other.RunNowAsync(last);
        _held.SetResult(Next.Done);
        await _scheduler.IdleAsync();
        Assert.Equal([_kisumu, _busia, last], job.Runs);
    }

    [Fact]
    public async Task Only_events_of_its_kinds_and_its_organization_wake_a_key()
    {
        var job = await StartAsync(new(_ => Next.OnEvent) { Keys = [_kisumu, _busia] });
        BareScheduler.Actors.EventStream.Publish(new EntitiesGrew(
            [EntityId.Of(_kisumu, EntityKinds.Loans, "a"), EntityId.Of(_busia, EntityKinds.Projects, "b")]));
        await _scheduler.IdleAsync();
        Assert.Equal([_kisumu], job.Runs.Skip(2));
    }

    [Fact]
    public async Task A_job_that_is_off_never_runs()
    {
        var job = await StartAsync(new(_ => Next.Done) { Keys = [_kisumu], IsOff = true });
        await job.RunNowAsync(_kisumu);
        Assert.Empty(job.Runs);
    }

    [Fact]
    public async Task The_end_waits_for_a_running_key_and_begins_no_other()
    {
        var job = await StartAsync(new(_ => _held.Task));
        job.Wake(_kisumu);
        await job.FirstRun;
        var stopped = job.StopAsync();
        job.Wake(_busia);
        await _scheduler.IdleAsync();
        Assert.False(stopped.IsCompleted);
        _held.SetResult(Next.Now);
        await stopped;
        await _scheduler.IdleAsync();
        Assert.Equal([_kisumu], job.Runs);
    }

    private async Task<Sample> StartAsync(Sample job)
    {
        _ = _scheduler.Start(job);
        await _scheduler.IdleAsync();
        return job;
    }

    private async Task<List<int>> SecondsOfRunsAsync(Sample job, int seconds)
    {
        var found = new List<int>();
        for (var second = 1; second <= seconds; second++)
        {
            var before = job.Runs.Count;
            _clock.Advance(TimeSpan.FromSeconds(1));
            await _scheduler.IdleAsync();
            found.AddRange(Enumerable.Repeat(second, job.Runs.Count - before));
        }
        return found;
    }

    private sealed class Sample(Func<TenantId, Task<Next>> run) : Job<TenantId>("sample")
    {
        private readonly TaskCompletionSource<TenantId> _ran = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Sample(Func<TenantId, Next> run) : this(key => Task.FromResult(run(key))) { }

        public TenantId[] Keys { get; init; } = [];
        public int Max { get; init; } = int.MaxValue;
        public bool IsOff { get; init; }
        public int Searches { get; private set; }
        public ConcurrentQueue<TenantId> Runs { get; } = [];
        public Task<TenantId> FirstRun => _ran.Task.WaitAsync(TimeSpan.FromMinutes(1));
        public override bool IsOn => !IsOff;
        public override int KeysAtOnceMax => Max;
        public override IReadOnlyCollection<string> Kinds => [EntityKinds.Loans];
        protected override TimeSpan EndWithin => Timeout.InfiniteTimeSpan;

        public override Task<IEnumerable<TenantId>> FindAsync()
        {
            Searches++;
            return Found(Keys);
        }

        public override Task<Next> RunAsync(TenantId key, CancellationToken stop)
        {
            Runs.Enqueue(key);
            _ran.TrySetResult(key);
            return run(key);
        }
    }
}
