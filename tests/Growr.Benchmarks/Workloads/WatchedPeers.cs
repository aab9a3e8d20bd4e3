using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Network;
using Microsoft.EntityFrameworkCore;

namespace Growr.Benchmarks.Workloads;

internal static class WatchedPeers
{
    public static Task<List<NodeRow>> WatchedAsync(this Gate gate) => gate.Get<AccountsStore>().DoAsync(db =>
        db.Nodes.AsNoTracking().Where(row => row.IsWatched && row.Manifest != null).ToListAsync());
}
