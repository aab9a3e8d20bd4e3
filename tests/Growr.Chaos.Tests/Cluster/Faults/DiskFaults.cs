namespace Growr.Chaos.Tests.Cluster;

/// <summary>What happens to the disk of one member.</summary>
internal static class DiskFaults
{
    public static async Task FillDiskAsync(this Scene scene)
    {
        var disk = scene.Victim.Machine.Disk;
        await using var reader = scene.ReadFromVictim();
        // RocksDB reserves room behind the end of its log. That is taken away, or no write would fail for hours.
        await scene.Victim.SignalAsync("STOP");
        await Shell.ScriptAsync("""
            for log in "$1"/data/cores/*.log; do fallocate -p -o $(($(stat -c %s "$log") + 4096)) -l 1G "$log"; done
            mount -o remount,size=$(($(df -k --output=used "$1" | tail -n 1) + 64))k "$1"
            ! head -c 1M /dev/zero >"$1/filler"
            """, disk);
        await scene.Victim.SignalAsync("CONT");
        await scene.LastAsync(3, 5);
        await Shell.ScriptAsync("""mount -o remount,size=4g "$1"; rm "$1/filler" """, disk);
        await scene.MeasureAsync();
    }

    public static async Task DamageFilesAsync(this Scene scene)
    {
        var cores = new DirectoryInfo(Path.Combine(scene.Victim.Data, "cores"));
        await scene.EndAsync();
        var files = cores.GetFiles().Where(file => file is { Extension: ".sst" or ".log", Length: > 0 }).ToList();
        var damaged = files.OrderBy(file => file.Name, StringComparer.Ordinal).ToList()[scene.Random.Next(files.Count)];
        using (var file = File.OpenHandle(damaged.FullName, access: FileAccess.Write))
            for (var place = 0; place < 4; place++)
                RandomAccess.Write(file, "these bytes are damaged"u8, scene.Random.NextInt64(damaged.Length));
    }

    /// <summary>The member goes on from a copy of its folder that was taken while it wrote.</summary>
    public static async Task ForgetWritesAsync(this Scene scene)
    {
        var data = scene.Victim.Data;
        // Files may go away while they are copied.
        await Shell.ScriptAsync("""cp -a "$1" "$1.copy" || [ -d "$1.copy/cores" ]""", data);
        await scene.Load.ServedAsync();
        await scene.Load.ServedAsync();
        await scene.EndAsync();
        Directory.Delete(data, recursive: true);
        Directory.Move($"{data}.copy", data);
    }
}
