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
    public async Task A_backup_is_hashed_as_its_disk_has_it_and_not_as_it_was_cached()
    {
        using var folder = new TestFolder();
        var path = folder.Write("backup", "written");
        // Not every file system has a disk below its cache, so the test plays one that has damaged the file.
        var place = new FolderPlace(folder.Path)
        {
            DropCache = file =>
            {
                FileCache.Drop(file);
                using var disk = File.OpenHandle(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
                RandomAccess.Write(disk, "damaged"u8, fileOffset: 0);
            },
        };

        var hash = await place.HashAsync("backup", lengthBytes: 7, TestContext.Current.CancellationToken);

        Assert.Equal(Convert.ToHexStringLower(SHA256.HashData("damaged"u8)), hash);
    }
}
