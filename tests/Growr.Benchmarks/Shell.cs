using System.Diagnostics;
using Growr.Host.Tests.Support;

namespace Growr.Benchmarks;

internal static class Shell
{
    /// <summary>Runs a script in the root of the repository.</summary>
    /// <returns>What it has printed.</returns>
    /// <exception cref="RunFailedException">A command has failed; it has said why on the error stream.</exception>
    public static async Task<string> RunAsync(string script, string[] arguments, CancellationToken stop)
    {
        using var shell = Process.Start(new ProcessStartInfo("bash", ["-ec", script, "bash", .. arguments])
        {
            RedirectStandardOutput = true,
            WorkingDirectory = Sources.Root,
        })!;
        await using var ending = stop.Register(() => shell.Kill(entireProcessTree: true));
        var printed = await shell.StandardOutput.ReadToEndAsync(stop);
        await shell.WaitForExitAsync(stop);
        return shell.ExitCode == 0 ? printed.Trim() : throw new RunFailedException($"This has failed: {script}");
    }
}
