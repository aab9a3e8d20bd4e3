namespace Growr.Chaos.Tests.Cluster;

/// <summary>A process's time of day, moved by libfaketime. Its monotonic clock stays, as on a real machine.</summary>
internal sealed class MovableClock
{
    private readonly string _file;

    public MovableClock(string file)
    {
        _file = file;
        Move(0);
    }

    public string[] Variables =>
    [
        $"LD_PRELOAD={Library}", $"FAKETIME_TIMESTAMP_FILE={_file}", "FAKETIME_CACHE_DURATION=1",
        // Without these two, waits with a timeout hang or return at once.
        "FAKETIME_DONT_FAKE_MONOTONIC=1", "FAKETIME_FORCE_MONOTONIC_FIX=0",
    ];

    public void Move(int seconds)
    {
        File.WriteAllText($"{_file}.new", $"{seconds:+0;-0}\n");
        File.Move($"{_file}.new", _file, overwrite: true);
    }

    /// <summary>Removes what the library leaves behind when its process is killed.</summary>
    public static void CleanUpAfter(int process)
    {
        File.Delete($"/dev/shm/faketime_shm_{process}");
        File.Delete($"/dev/shm/sem.faketime_sem_{process}");
    }

    private static string Library =>
        Directory.GetDirectories("/usr/lib").Select(folder => $"{folder}/faketime/libfaketimeMT.so.1")
            .FirstOrDefault(File.Exists)
        ?? throw new InvalidOperationException("Install the package libfaketime, as tests/setup does.");
}
