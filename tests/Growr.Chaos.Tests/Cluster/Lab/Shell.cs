using System.Diagnostics;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>Runs other programs, without the settings of growr that this process was given.</summary>
internal static class Shell
{
    public static readonly string Growr = Path.GetFullPath(
        Environment.GetEnvironmentVariable("GROWR_CHAOS_PROGRAM") ?? Path.Combine(AppContext.BaseDirectory, "growr"));

    public static Process Start(params string[] line)
    {
        var start = new ProcessStartInfo(line[0], line[1..])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            WorkingDirectory = "/",
        };
        foreach (var name in start.Environment.Keys.ToList())
            if (name.StartsWith("GROWR_", StringComparison.Ordinal))
                start.Environment.Remove(name);
        start.Environment["PATH"] += ":/usr/sbin:/sbin";
        // A process that is killed would leave its pipes for debuggers behind.
        start.Environment["DOTNET_EnableDiagnostics"] = "0";
        return Process.Start(start)!;
    }

    /// <returns>The output of a program that must succeed.</returns>
    public static async Task<string> RunAsync(params string[] line)
    {
        using var process = Start(line);
        var (output, errors) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync().WaitAsync(TimeSpan.FromMinutes(20));
        return process.ExitCode == 0
            ? await output
            : throw new InvalidOperationException($"{string.Join(' ', line)}: {await errors}");
    }

    public static Task<string> ScriptAsync(string script, params string[] arguments) =>
        RunAsync(["sh", "-ec", script, "sh", .. arguments]);
}
