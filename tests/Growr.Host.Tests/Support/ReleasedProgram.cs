using System.Diagnostics;

namespace Growr.Host.Tests.Support;

/// <summary>The program of a release, built from the history when it is first needed.</summary>
internal static class ReleasedProgram
{
    /// <summary>Release 1.5.0.</summary>
    public const string Commit = "4b9414611";

    /// <summary>Release 1.2.0, the first that invests across nodes.</summary>
    public const string NetworkCommit = "75d4fdbc";

    /// <summary>Release 1.3.0, the last whose organizations cannot move.</summary>
    public const string FourthCommit = "9c5c07b9";

    /// <summary>Release 1.4.0.</summary>
    public const string NewestCommit = "92d378b2";

    /// <returns>The path of the executable.</returns>
    public static async Task<string> FindAsync(string commit = Commit)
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
