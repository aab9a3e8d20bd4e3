using System.Diagnostics;
using System.Runtime.CompilerServices;
using Xunit.Sdk;

namespace Growr.Testing;

/// <summary>
/// Polls for what happens in real time: in another process, on a socket, or between cluster members. A wait that fails
/// reports its condition, what it saw last, and the log that the caller passes.
/// </summary>
public static class Wait
{
    /// <summary>This only ends a test that hangs, so it allows for a busy machine.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);

    public static Task UntilAsync(
        Func<bool> holds, Func<string>? log = null, [CallerArgumentExpression(nameof(holds))] string what = "") =>
        UntilAsync(() => Task.FromResult(holds()), log, what);

    public static Task UntilAsync(
        Func<Task<bool>> holds, Func<string>? log = null, [CallerArgumentExpression(nameof(holds))] string what = "") =>
        ForAsync(holds, isSo => isSo, log, what);

    public static Task UntilAsync(string what, Func<bool> holds) => UntilAsync(holds, what: what);

    public static Task UntilAsync(string what, Func<Task<bool>> holds) => UntilAsync(holds, what: what);

    /// <summary>Repeats assertions, and requests to a server that may not listen yet, until they pass.</summary>
    public static Task UntilPassesAsync(Func<Task> check, Func<string>? log = null) =>
        ForAsync(() => FailureOfAsync(check), failure => failure is null, log, "the check passes");

    /// <summary>Reads a value until it is the wanted one, and returns it.</summary>
    public static Task<T> ForAsync<T>(
        Func<Task<T>> read, Func<T, bool> holds, Func<string>? log = null,
        [CallerArgumentExpression(nameof(holds))] string what = "") =>
        PollAsync(read, holds, log, what, Patience);

    internal static async Task<T> PollAsync<T>(
        Func<Task<T>> read, Func<T, bool> holds, Func<string>? log, string what, TimeSpan patience)
    {
        var waited = Stopwatch.StartNew();
        while (true)
        {
            var seen = await read();
            if (holds(seen))
                return seen;
            if (waited.Elapsed > patience)
                throw new TimeoutException(
                    $"Waited {patience.TotalSeconds} s until {what}. Last seen: {seen}\n{log?.Invoke()}");
            // Short waits end soon, and long ones leave the processor to what they wait for.
            await Task.Delay(TimeSpan.FromMilliseconds(Math.Clamp(waited.ElapsedMilliseconds / 4, 10, 100)));
        }
    }

    private static async Task<Exception?> FailureOfAsync(Func<Task> check)
    {
        try
        {
            await check();
            return null;
        }
        catch (Exception early) when (early is XunitException or HttpRequestException)
        {
            return early;
        }
    }
}
