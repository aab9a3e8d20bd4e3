using System.Runtime.InteropServices;

namespace Growr.Node.Running;

/// <summary>An idle process never collects what a long job has left, and the C library keeps what was freed.</summary>
internal static class SpareMemory
{
    // A larger heap would pause the node for too long.
    private const long CollectedBytesMax = 256 << 20;

    public static void GiveBack()
    {
        if (GC.GetTotalMemory(forceFullCollection: false) < CollectedBytesMax)
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        // Only glibc has it.
        if (NativeLibrary.TryGetExport(NativeLibrary.GetMainProgramHandle(), "malloc_trim", out var trim))
            Marshal.GetDelegateForFunctionPointer<Trim>(trim)(0);
    }

    private delegate void Trim(nuint keptBytes);
}
