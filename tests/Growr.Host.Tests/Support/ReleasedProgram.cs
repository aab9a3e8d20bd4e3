using System.Diagnostics;

namespace Growr.Host.Tests.Support;

/// <summary>The program of an earlier release, built from the history when it is first needed.</summary>
internal static class ReleasedProgram
{
    /// <summary>The commit of release 2.0.0.</summary>
    public const string Last = "393362da9";

    /// <summary>The commit of release 1.5.0, for what only that release stores or believes.</summary>
    public const string LastOfVersion1 = "4b9414611";

    /// <returns>The path of the executable.</returns>
    public static async Task<string> FindAsync(string commit = Last)
    {
        RequiresAttribute.Check(Need.Build);
        var start = new ProcessStartInfo("bash", [Path.Combine(Sources.Root, "tests/build-release"), commit])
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
