using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Growr.Host.Tests.Support;

/// <summary>Runs a script as a person at a shell would; it ends with the test, and so does whatever it started.</summary>
internal static class Bash
{
    /// <summary>Fails the test unless the script ends with 0.</summary>
    /// <returns>What it printed.</returns>
    public static async Task<string> RunAsync(
        string script,
        string folder,
        params (string Name, string Value)[] variables
    )
    {
        foreach (var (programs, need) in Programs)
            if (Regex.IsMatch(script, $@"(^|[\s(/])({programs})\s"))
                RequiresAttribute.Check(need);
        var start = new ProcessStartInfo("bash", ["-c", $"set -euo pipefail\n{script}"])
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["TIME_ZONE"] = NoonZone.Name },
        };
        foreach (var (name, value) in variables)
            start.Environment[name] = value;
        using var shell = Process.Start(start)!;
        // This only ends a script that hangs. The deep run builds the image and runs its deployments in one script.
        using var late = new CancellationTokenSource(TimeSpan.FromMinutes(Depth.Pick(20, 20, 90)));
        try
        {
            var (told, wrong) = (
                shell.StandardOutput.ReadToEndAsync(late.Token),
                shell.StandardError.ReadToEndAsync(late.Token)
            );
            await shell.WaitForExitAsync(late.Token);
            Assert.True(shell.ExitCode == 0, $"The script ended with {shell.ExitCode}.\n{await told}\n{await wrong}");
            return await told;
        }
        finally
        {
            if (!shell.HasExited)
                shell.Kill(entireProcessTree: true);
        }
    }

    private static readonly (string Programs, Need Need)[] Programs =
    [
        ("node", Need.Node), ("git|dotnet", Need.Build),
        (@"age|hledger|curl|curl-story\.sh|openssl|systemd-analyze", Need.Tools),
    ];
}
