using System.Diagnostics;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>Waits for what other processes do.</summary>
internal static class Wait
{
    /// <summary>Far beyond any promise: times are reported and not asserted, as the machine may be busy.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);

    public static Task UntilAsync(string what, Func<bool> isSo) => UntilAsync(what, () => Task.FromResult(isSo()));

    public static async Task UntilAsync(string what, Func<Task<bool>> isSo)
    {
        for (var waited = Stopwatch.StartNew(); !await isSo(); await Task.Delay(50))
            if (waited.Elapsed > Patience)
                throw new TimeoutException($"Waited {Patience.TotalSeconds} s in vain until {what}.");
    }
}
