using Akka.Actor;

namespace Growr.Node.Running;

/// <summary>What has to be done although whoever asked for it waits no more.</summary>
internal static class UntilAnswered
{
    /// <summary>Does something that may be done twice. Without an answer in time it goes on being tried, and the caller is told.</summary>
    /// <exception cref="AskTimeoutException">It is not done yet.</exception>
    public static async Task DoAsync(Func<Task> work, CancellationToken stopping)
    {
        try { await work(); }
        catch (AskTimeoutException)
        {
            _ = AgainAsync(work, stopping);
            throw;
        }
    }

    private static async Task AgainAsync(Func<Task> work, CancellationToken stopping)
    {
        while (!stopping.IsCancellationRequested)
        {
            // Each try waits for its own deadline.
            try
            {
                await work();
                return;
            }
            catch (AskTimeoutException) { }
        }
    }
}
