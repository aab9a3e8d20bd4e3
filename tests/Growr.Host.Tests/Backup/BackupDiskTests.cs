using System.Globalization;
using System.Security.Cryptography;
using Growr.Features.Backups.Archives;
using Growr.Features.Backups.Places;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Backup;

public sealed class BackupDiskTests
{
    [Theory]
    [InlineData("/backups", true), InlineData("/partition", true), InlineData("/volume", true)]
    [InlineData("/usb", false), InlineData("/share", false)]
    public void Partitions_and_volumes_of_the_drive_with_the_data_are_lost_with_it(string folder, bool isLost)
    {
        using var system = new TestFolder();
        foreach (var partition in (string[])["sda/sda1", "sda/sda2", "sda/sda3", "sdb/sdb1"])
        {
            Directory.CreateDirectory(Path.Combine(system.Path, partition));
            system.Write($"{partition}/partition", "1");
        }
        Link("block/8:1", "../sda/sda1");
        Link("block/8:2", "../sda/sda2");
        Link("block/8:17", "../sdb/sdb1");
        Link("block/253:0", "../dm-0");
        Link("dm-0/slaves/sda3", "../../sda/sda3");
        string[] mounts =
        [
            "1 0 8:1 / / rw", "2 1 8:2 / /partition rw", "3 1 253:0 / /volume rw", "4 1 8:17 / /usb rw",
            "5 1 0:45 / /share rw",
        ];

        Assert.Equal(isLost, Disks.ShareDrives(folder, "/data", mounts, Path.Combine(system.Path, "block")));

        void Link(string name, string target)
        {
            var path = Path.Combine(system.Path, name);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.CreateSymbolicLink(path, target);
        }
    }

    [Fact]
    public async Task A_backup_that_was_just_written_is_read_back_from_its_disk()
    {
        // The temporary folder can be in memory.
        var (place, name) = (new FolderPlace(AppContext.BaseDirectory), Path.GetRandomFileName());
        var stop = TestContext.Current.CancellationToken;
        using var content = new MemoryStream(RandomNumberGenerator.GetBytes(1 << 20));
        await place.PutAsync(name, content, _ => { }, stop);
        var before = BytesFromDisks();

        await place.HashAsync(name, content.Length, stop);

        var read = BytesFromDisks() - before;
        await place.DeleteAsync(name, stop);
        Assert.InRange(read, content.Length / 2, long.MaxValue);
    }

    private static long BytesFromDisks() => long.Parse(
        File.ReadLines("/proc/self/io").Single(line => line.StartsWith("read_bytes:", StringComparison.Ordinal))
            .Split(' ')[1], CultureInfo.InvariantCulture);
}
