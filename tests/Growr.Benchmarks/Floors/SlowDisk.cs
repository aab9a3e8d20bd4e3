using System.Diagnostics;

namespace Growr.Benchmarks.Floors;

/// <summary>
/// Controls how long a sync takes, in all processes that start until this is disposed. They inherit the library
/// <c>slow-sync.c</c>, which reads the time from a file at each sync.
/// </summary>
internal sealed class SlowDisk : IDisposable
{
    private const string Preload = "LD_PRELOAD";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("growr-slow-disk-");
    private readonly string? _preloaded = Environment.GetEnvironmentVariable(Preload);

    private SlowDisk() { }

    private string DelayFile => Path.Combine(_folder.FullName, "delay");

    /// <summary>Compiles the library. The disk has its own speed, except in <see cref="TimeAsync"/>.</summary>
    public static async Task<SlowDisk> InstallAsync(CancellationToken stop)
    {
        var disk = new SlowDisk();
        try
        {
            var library = await Shell.RunAsync(Compile, [disk._folder.FullName, disk.DelayFile], stop);
            Environment.SetEnvironmentVariable(Preload, library);
            return disk;
        }
        catch
        {
            disk.Dispose();
            throw;
        }
    }

    /// <returns>How long the work took with syncs of this length.</returns>
    public async Task<TimeSpan> TimeAsync(TimeSpan sync, Func<Task> work)
    {
        await File.WriteAllTextAsync(DelayFile, $"{sync.TotalMilliseconds:0}");
        try
        {
            var began = Stopwatch.StartNew();
            await work();
            return began.Elapsed;
        }
        finally
        {
            await File.WriteAllTextAsync(DelayFile, "0");
        }
    }

    public void Dispose()
    {
        Environment.SetEnvironmentVariable(Preload, _preloaded);
        _folder.Delete(recursive: true);
    }

    // PostgreSQL runs as another user, who must be able to read both files.
    private const string Compile = """
        cc -O2 -shared -fPIC -DDELAY_FILE="\"$2\"" -o "$1/slow-sync.so" tests/Growr.Benchmarks/Floors/slow-sync.c
        echo 0 >"$2"; chmod -R a+rX "$1"; echo "$1/slow-sync.so"
        """;
}
