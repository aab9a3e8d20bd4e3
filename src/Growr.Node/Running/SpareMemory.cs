using System.Runtime.InteropServices;
using Microsoft.Extensions.DependencyInjection;

namespace Growr.Node.Running;

internal interface ISpareMemory
{
    /// <summary>Since the start.</summary>
    long AllocatedBytes { get; }

    /// <summary>Takes milliseconds. Without it, an idle node fills the room that its busiest minute needed.</summary>
    void Tidy();

    /// <summary>It pauses the process for a moment.</summary>
    void GiveBack();
}

/// <summary>A feature's cache that an idle node does without.</summary>
internal sealed record SpareCache(Action Drop);

/// <summary>An idle process never collects what a long job has left, and the C library keeps what was freed.</summary>
internal sealed class SpareMemory(GrowrNode node) : ISpareMemory
{
    // A larger heap would pause the node for too long.
    private const long CollectedBytesMax = 256 << 20;

    public long AllocatedBytes => GC.GetTotalAllocatedBytes();

    public void Tidy()
    {
        GC.Collect(generation: 1);
        // The search for damaged blocks fills it, however idle the node is.
        node.Folder.CoresOnDisk.DropCache();
    }

    public void GiveBack()
    {
        node.Checkpoints.DropCache();
        foreach (var cache in node.Services.GetServices<SpareCache>()) cache.Drop();
        if (GC.GetTotalMemory(forceFullCollection: false) < CollectedBytesMax)
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        // Only glibc has it.
        if (NativeLibrary.TryGetExport(NativeLibrary.GetMainProgramHandle(), "malloc_trim", out var trim))
            Marshal.GetDelegateForFunctionPointer<Trim>(trim)(0);
    }

    private delegate void Trim(nuint keptBytes);
}
