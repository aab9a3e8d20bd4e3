namespace Growr.Testing;

/// <summary>
/// The fixture of every test program. It counts what takes most of a run's time, so that <c>tests/run</c> can hold the
/// quick run to its budget.
/// </summary>
public sealed class TestRun : IDisposable
{
    private static int _nodes, _processes;

    public TestRun() => Depth.TakeVariables();

    public static void CountNode() => Interlocked.Increment(ref _nodes);

    public static void CountProcess() => Interlocked.Increment(ref _processes);

    public void Dispose() => Console.WriteLine($"started: {_nodes} nodes, {_processes} processes");
}
