using Growr.Actors.Marketplace;
using Growr.Actors.Swarm;
using Growr.Features.Network.Gossip;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Network;

/// <summary>What is done at a trusted or watched node, or at a witness, when its turn has come.</summary>
internal sealed class RegularVisit(
    Visits visits, KnownNodes nodes, DirectoryReading directory, OrganizationReading organizations,
    IEnumerable<IVisitStep> steps, ILogger<RegularVisit> log)
{
    /// <returns>True if it has brought news.</returns>
    public async Task<bool> RunAsync(string did, CancellationToken stop)
    {
        if (await nodes.FindAsync(did) is not { Trust: not NodeTrust.Blocked } known) return false;
        try
        {
            return await visits.RunAsync(did, WorkAsync, stop);
        }
        catch (PeerLostException)
        {
            if (known.IsWatched) await AskMirrorsAsync(known, stop);
            foreach (var step in steps) await TryAsync(() => step.MissedAsync(known, stop), stop);
            return false;
        }
    }

    private async Task<bool> WorkAsync(NodeVisit visit)
    {
        var hasNews = false;
        if (visit.Node.Trust == NodeTrust.Trusted) await DoAsync(directory.ReadAsync);
        if (visit.Node.IsWatched) await DoAsync(_ => organizations.ReadAsync(visit, visit.Node));
        foreach (var step in steps) await DoAsync(step.VisitAsync);
        return hasNews;

        Task DoAsync(Func<NodeVisit, Task<bool>> part) =>
            TryAsync(async () => hasNews |= await part(visit), visit.Stop);
    }

    private async Task AskMirrorsAsync(KnownNode missed, CancellationToken stop)
    {
        var isRead = OrganizationReading.IsRead(missed);
        if (isRead) return;
        foreach (var mirror in await nodes.MirrorsOfAsync(missed))
            if (!isRead)
                await TryAsync(async () =>
                    isRead = await visits.RunAsync(mirror.Did, at => organizations.ReadAsync(at, missed), stop), stop);
    }

    // What a part leaves undone is still due at the next visit. A peer's silence or refusal is not worth a log line.
    private async Task TryAsync(Func<Task> part, CancellationToken stop)
    {
        try
        {
            await part();
        }
        catch (Exception fault) when (!stop.IsCancellationRequested)
        {
            if (fault is not (PeerLostException or RefusedError))
                log.LogWarning(fault, "A part of a visit failed and is tried again");
        }
    }
}
