using System.Runtime.InteropServices;

namespace Growr.Host.Cli;

/// <summary>The rights of the files that this process makes, also through SQLite and RocksDB.</summary>
internal static class FileRights
{
    /// <summary>From now on, only their owner can use new files and folders.</summary>
    public static void KeepPrivate()
    {
        if (!OperatingSystem.IsWindows()) _ = umask(GroupAndOthers);
    }

    private const uint GroupAndOthers = 0b000_111_111;

    [DllImport("libc")]
    private static extern uint umask(uint mask);
}
