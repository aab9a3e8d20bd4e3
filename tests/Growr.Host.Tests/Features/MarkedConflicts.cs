using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Network;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features;

internal static class MarkedConflicts
{
    /// <summary>Marks an organization of another node as if two versions of its book had been seen.</summary>
    public static Task MarkConflictAsync(this Gate gate, string did) => gate.Get<AccountsStore>().ChangeAsync(db =>
        db.KnownOrganizations.Where(row => row.Did == did)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.IsInConflict, true)));
}
