using System.Diagnostics;
using Xunit.Sdk;

namespace Growr.Host.Tests.Deploy;

/// <summary>For what other processes show only when they are asked.</summary>
internal static class Eventually
{
    /// <summary>Repeats a check until it passes; after a minute its failure is that of the test.</summary>
    public static async Task Async(Func<Task> check)
    {
        for (var began = Stopwatch.GetTimestamp(); ; await Task.Delay(100))
            try
            {
                await check();
                return;
            }
            catch (Exception early)
                when (early is XunitException or HttpRequestException && Stopwatch.GetElapsedTime(began) < Patience)
            {
                continue;
            }
    }

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);
}
