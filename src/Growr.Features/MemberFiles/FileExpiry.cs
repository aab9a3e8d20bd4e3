using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.MemberFiles;

/// <summary>Destroys retained files in the first minute of their day. It waits while the node's date is in doubt.
/// </summary>
internal sealed class FileExpiry(AccountsStore store, FileStore files, TimeProvider clock) : Job<TenantId>("retention")
{
    public override async Task<IEnumerable<TenantId>> FindAsync()
    {
        var now = clock.GetUtcNow();
        var due = await store.DoAsync(db =>
            db.Files.Where(row => row.DueAt <= now).Select(row => row.TenantId).ToListAsync());
        return due.Select(tenant => new TenantId(tenant));
    }

    public override async Task<Next> RunAsync(TenantId key, CancellationToken stop)
    {
        await files.DestroyDueAsync(key);
        return Next.Done;
    }
}
