using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Timelines;

/// <summary>The notes in the export of an organization.</summary>
internal sealed class NotesFile(AccountsStore store, AccountKeys keys) : IExportedFile
{
    public string Name => "notes.jsonl";

    public async IAsyncEnumerable<object> LinesAsync(TenantId tenant, BookValues books)
    {
        for (var after = ""; await ReadAsync(tenant, after) is [.., var last] some; after = last.Row.Id)
            foreach (var (row, text) in some)
                yield return new { row.Id, row.UserId, row.AuthorId, row.At, row.IsForAdmins, Text = text };
    }

    private Task<List<(NoteRow Row, string Text)>> ReadAsync(TenantId tenant, string after) => store.DoAsync(async db =>
        (await db.Notes.AsNoTracking().Where(row => row.TenantId == tenant.Value && string.Compare(row.Id, after) > 0)
            .OrderBy(row => row.Id).Take(AtOnceMax).ToListAsync()).ConvertAll(row => (row, row.Open(keys))));

    private const int AtOnceMax = 1_000;
}
