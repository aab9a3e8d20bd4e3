using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Nostr;

/// <summary>The signed posts and the requests of paid zaps, in the export of an organization.</summary>
internal sealed class NostrFile(AccountsStore store) : IExportedFile
{
    public string Name => "nostr.jsonl";

    public async IAsyncEnumerable<object> LinesAsync(TenantId tenant, BookValues books)
    {
        foreach (var post in await store.DoAsync(db => db.NostrEvents.AsNoTracking()
            .Where(row => row.TenantId == tenant.Value && row.Kind == EventKinds.Post).ToListAsync()))
            yield return new { post.ProjectKey, post.SentAt, Event = post.Json };
        foreach (var zap in await store.DoAsync(db => db.Gifts.AsNoTracking()
            .Where(row => row.TenantId == tenant.Value && row.PaidAt != null && row.Request != null).ToListAsync()))
            yield return new { zap.ProjectKey, zap.PaidAt, zap.Hash, zap.Sat, Event = zap.Request };
    }
}
