using Growr.Actors.Common;
using Growr.Node.Jobs;

namespace Growr.Node.Running;

/// <summary>Gives memory back to the system once many entities have fallen asleep, as after a start.</summary>
/// <param name="awake">How many entities are in memory.</param>
/// <param name="giveBack">It pauses the process for a moment.</param>
internal sealed class SpareMemoryJob(Func<int> awake, Action giveBack) : Job<WholeNode>("spare-memory")
{
    private const int AwakeMin = 200;
    private int _peak;

    public override bool RunsInDoubt => true;

    public override TimeSpan FindEvery => TimeSpan.FromSeconds(15);

    public static IAsyncDisposable Start(GrowrNode node)
    {
        var entities = AwakeEntities.In(node.Actors);
        return node.Get<Scheduler>().Start(new SpareMemoryJob(() => entities.Count, SpareMemory.GiveBack));
    }

    public override Task<Next> RunAsync(WholeNode key, CancellationToken stop)
    {
        var count = awake();
        _peak = Math.Max(_peak, count);
        if (_peak >= AwakeMin && count <= _peak / 10)
        {
            _peak = count;
            giveBack();
        }
        return Task.FromResult(Next.Done);
    }
}
