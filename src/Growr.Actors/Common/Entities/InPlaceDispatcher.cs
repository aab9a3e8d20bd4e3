using Akka.Configuration;
using Akka.Dispatch;

namespace Growr.Actors.Common;

/// <summary>
/// Runs an idle actor on the thread that sends it a message, instead of waking another thread. What that actor wakes
/// runs after it. Only for actors that never wait for anything.
/// </summary>
public sealed class InPlaceDispatcher(Config config, IDispatcherPrerequisites prerequisites)
    : ExecutorServiceConfigurator(config, prerequisites)
{
    public const string Id = "growr.in-place";

    internal static readonly string Hocon = $$"""
        {{Id}} {
          type = Dispatcher
          executor = "{{typeof(InPlaceDispatcher).FullName}}, {{typeof(InPlaceDispatcher).Assembly.GetName().Name}}"
        }
        """;

    public override ExecutorService Produce(string id) => new Executor(id);

    private sealed class Executor(string id) : ExecutorService(id)
    {
        // The sender has work of its own, and other cores may be idle.
        private const int RunsMax = 16;

        // Without the sender's trace, which is not that of all messages in a mailbox.
        private static readonly ExecutionContext Blank = BlankContext();

        [ThreadStatic] private static Queue<IRunnable>? _next;
        [ThreadStatic] private static int _runs;

        public override void Execute(IRunnable run)
        {
            // Threads with a job of their own, such as timers and sockets, are not lent.
            if (_runs >= RunsMax || !Thread.CurrentThread.IsThreadPoolThread
                || SynchronizationContext.Current is not null || TaskScheduler.Current != TaskScheduler.Default)
            {
                ThreadPool.UnsafeQueueUserWorkItem(Execute, run, preferLocal: false);
                return;
            }
            (_next ??= []).Enqueue(run);
            if (_runs++ == 0) ExecutionContext.Run(Blank, _ => RunAll(), null);
        }

        public override void Shutdown() { }

        private static void RunAll()
        {
            try
            {
                while (_next!.TryDequeue(out var run)) run.Run();
            }
            finally { _runs = 0; }
        }

        private static ExecutionContext BlankContext()
        {
            ExecutionContext? blank = null;
            var thread = new Thread(() => blank = ExecutionContext.Capture());
            thread.UnsafeStart();
            thread.Join();
            return blank!;
        }
    }
}
