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
    [InlineData("/btrfs", true), InlineData("/encrypted", true), InlineData("/mirror", false)]
    [InlineData("/subvolume", true, "/btrfs"), InlineData("/usb", false, "/btrfs")]
    [InlineData("/tank/backups", true, "/tank"), InlineData("/spare", false, "/tank"), InlineData("/tank", false)]
    public void Partitions_and_volumes_of_the_drive_with_the_data_are_lost_with_it(
        string folder, bool isLost, string data = "/data")
    {
        using var system = new TestFolder();
        string[] partitions =
            ["sda/sda1", "sda/sda2", "sda/sda3", "sda/sda4", "sda/sda5", "sda/sda6", "sdb/sdb1", "sdb/sdb2"];
        foreach (var partition in partitions)
        {
            Directory.CreateDirectory(Path.Combine(system.Path, partition));
            system.Write($"{partition}/partition", "1");
        }
        Link("dev/block/8:1", "../../sda/sda1");
        Link("dev/block/8:2", "../../sda/sda2");
        Link("dev/block/8:17", "../../sdb/sdb1");
        Link("dev/block/253:0", "../../dm-0");
        Link("dm-0/slaves/sda3", "../../sda/sda3");
        Link("dm-1/slaves/sda5", "../../sda/sda5");
        Directory.CreateDirectory(Path.Combine(system.Path, "dm-1/dm"));
        system.Write("dm-1/dm/name", "vault\n");
        Link("fs/btrfs/plain/devices/sda4", "../../../../sda/sda4");
        Link("fs/btrfs/encrypted/devices/dm-1", "../../../../dm-1");
        Link("fs/btrfs/mirror/devices/sda6", "../../../../sda/sda6");
        Link("fs/btrfs/mirror/devices/sdb2", "../../../../sdb/sdb2");
        string[] mounts =
        [
            "1 0 8:1 / / rw shared:1 - ext4 /dev/sda1 rw",
            "2 1 8:2 / /partition rw - ext4 /dev/sda2 rw",
            "3 1 253:0 / /volume rw - xfs /dev/mapper/volume rw",
            "4 1 8:17 / /usb rw - ext4 /dev/sdb1 rw",
            "5 1 0:45 / /share rw - nfs4 store:/backups rw",
            "6 1 0:46 /@ /btrfs rw shared:2 - btrfs /dev/sda4 rw,subvol=/@",
            "7 1 0:46 /@backups /subvolume rw - btrfs /dev/sda4 rw,subvol=/@backups",
            "8 1 0:47 / /encrypted rw - btrfs /dev/mapper/vault rw",
            "9 1 0:48 / /mirror rw - btrfs /dev/sda6 rw",
            "10 1 0:49 / /tank rw - zfs tank rw",
            "11 10 0:50 / /tank/backups rw - zfs tank/backups rw",
            "12 1 0:51 / /spare rw - zfs spare/backups rw",
        ];

        Assert.Equal(isLost, Disks.ShareDrives(folder, data, mounts, system.Path));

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
