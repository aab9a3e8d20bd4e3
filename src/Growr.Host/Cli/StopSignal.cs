using System.CommandLine;
using System.Runtime.InteropServices;
using Growr.Node.Running;

namespace Growr.Host.Cli;

/// <summary>Turns Ctrl-C and SIGTERM into a token, so that a command can drain, and into its exit code.</summary>
internal sealed class StopSignal : IDisposable
{
    // It is not disposed, because a signal can still arrive while the registrations end.
    private readonly CancellationTokenSource _stop = new();
    private readonly List<PosixSignalRegistration> _registrations = [];

    /// <summary>The exit code of a command that the signal has kept from finishing, as shells report it.</summary>
    public int ExitCode { get; private set; } = UserError.Stopped;

    /// <summary>Runs a command that ends by itself once its token is cancelled.</summary>
    /// <exception cref="UserError">It was stopped before its end, or did not end in time.</exception>
    public async Task<int> RunAsync(Func<CancellationToken, Task<int>> command)
    {
        Listen(PosixSignal.SIGINT, UserError.Stopped);
        Listen(PosixSignal.SIGTERM, Terminated);
        var stop = _stop.Token;
        var running = Task.Run(() => command(stop), CancellationToken.None);
        await Task.WhenAny(running, Task.Delay(Timeout.InfiniteTimeSpan, stop));
        try
        {
            return await running.WaitAsync(DrainTimeMax, CancellationToken.None);
        }
        catch (Exception fault) when (stop.IsCancellationRequested
            && fault is OperationCanceledException or TimeoutException)
        {
            throw new UserError("The command was stopped before it had finished.", UserError.Stopped);
        }
    }

    /// <summary>For a command that runs until it is stopped. That is its normal end, also during its start.</summary>
    public static Func<ParseResult, CancellationToken, Task<int>> Ends(
        Func<ParseResult, CancellationToken, Task<int>> command) =>
        async (arguments, stop) =>
        {
            try { return await command(arguments, stop); }
            catch (OperationCanceledException) when (stop.IsCancellationRequested) { return 0; }
        };

    public void Dispose() => _registrations.ForEach(registration => registration.Dispose());

    private void Listen(PosixSignal signal, int exitCode) => _registrations.Add(
        PosixSignalRegistration.Create(signal, context =>
        {
            context.Cancel = true;
            ExitCode = exitCode;
            _ = _stop.CancelAsync();
        }));

    private const int Terminated = 143;

    private static readonly TimeSpan DrainTimeMax = TimeSpan.FromSeconds(30);
}
