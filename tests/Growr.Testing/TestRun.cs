namespace Growr.Testing;

/// <summary>
/// The fixture of every test program. It counts what takes most of a run's time, so that <c>tests/run</c> can hold the
/// quick run to its budget.
/// </summary>
public sealed class TestRun : IDisposable
{
    private static int _nodes, _processes;

    public TestRun()
    {
        Depth.TakeVariables();
        // The programs that tests start rarely live long enough to gain from optimizing. They begin with it only after
        // two seconds without a new method, which saves a tenth of their processor time. The number is hexadecimal.
        Environment.SetEnvironmentVariable("DOTNET_TC_CallCountingDelayMs", "800");
    }

    public static void CountNode() => Interlocked.Increment(ref _nodes);

    public static void CountProcess() => Interlocked.Increment(ref _processes);

    public void Dispose() => Console.WriteLine($"started: {_nodes} nodes, {_processes} processes");
}
