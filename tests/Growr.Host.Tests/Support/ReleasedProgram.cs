using System.Diagnostics;

namespace Growr.Host.Tests.Support;

/// <summary>The program of the last release, built from the history when it is first needed.</summary>
internal static class ReleasedProgram
{
    /// <summary>Release 1.5.0.</summary>
    private const string Commit = "4b9414611";

    /// <returns>The path of the executable.</returns>
    public static async Task<string> FindAsync()
    {
        RequiresAttribute.Check(Need.Build);
        var start = new ProcessStartInfo("bash", [Path.Combine(Sources.Root, "tests/build-release"), Commit])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var build = Process.Start(start)!;
        var (path, errors) = (build.StandardOutput.ReadToEndAsync(), build.StandardError.ReadToEndAsync());
        await build.WaitForExitAsync();
        return build.ExitCode == 0 ? (await path).Trim() : throw new InvalidOperationException(await errors);
    }
}
