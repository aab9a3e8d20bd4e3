using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Growr.Features.Backups.Places;

/// <summary>The system keeps a file that was just written in memory, where a failing disk cannot damage it.</summary>
internal static class FileCache
{
    /// <summary>Makes the next reading of a flushed file come from its disk. Only Linux offers that.</summary>
    public static void Drop(SafeFileHandle file)
    {
        // A file system that refuses is still read, which is better than no check.
        if (OperatingSystem.IsLinux()) _ = Advise(file, offset: 0, length: WholeFile, DontNeed);
    }

    [DllImport("libc", EntryPoint = "posix_fadvise")]
    private static extern int Advise(SafeFileHandle file, nint offset, nint length, int advice);

    private const int WholeFile = 0, DontNeed = 4;
}
