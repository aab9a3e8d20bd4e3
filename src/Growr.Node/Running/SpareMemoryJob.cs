using Growr.Node.Jobs;

namespace Growr.Node.Running;

/// <summary>Gives memory back to the system once a busy time, such as a start, is over.</summary>
/// <param name="memory">Of the process.</param>
/// <param name="untilAsleep">How long it takes until idle entities and books have left it.</param>
internal sealed class SpareMemoryJob(ISpareMemory memory, TimeSpan untilAsleep) : Job<WholeNode>("spare-memory")
{
    // Between two looks. An idle node with a thousand organizations allocates a tenth of it.
    private const long BusyBytes = 40 << 20;

    private long _allocated;
    private TimeSpan? _sinceBusy;

    public override bool RunsInDoubt => true;

    public override TimeSpan FindEvery => TimeSpan.FromSeconds(15);

    public static IAsyncDisposable Start(GrowrNode node) =>
        node.Get<Scheduler>().Start(new SpareMemoryJob(new SpareMemory(node), 2 * node.Settings.SleepAfter));

    public override Task<Next> RunAsync(WholeNode key, CancellationToken stop)
    {
        var before = _allocated;
        _allocated = memory.AllocatedBytes;
        var isBusy = _allocated - before >= BusyBytes;
        _sinceBusy = isBusy ? TimeSpan.Zero : _sinceBusy + FindEvery;
        if (!isBusy) memory.Tidy();
        if (_sinceBusy > untilAsleep)
        {
            _sinceBusy = null;
            memory.GiveBack();
        }
        // Each organization that moves to a cluster member wakes the job, and such looks would pass for quiet ones.
        return Task.FromResult(Next.Rest(FindEvery));
    }
}
