using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Timelines;

/// <summary>What has happened to a loan or a borrower, with the notes of the staff.</summary>
internal sealed class TimelinesFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .DeletedWithAccount((db, user) => db.Notes.Where(row => row.UserId == user))
        .OnNewDataKey(async (db, keys, users) =>
        {
            foreach (var note in await db.Notes.Where(row => users.Contains(row.UserId)).ToListAsync())
                note.Seal(keys, note.Open(keys));
        })
        .Travels(Fate.GoesBack, "notes")
        .Table<NoteRow>("notes", TableOwner.Organization, note => note.HasIndex(row => row.UserId))
        .Exported<NotesFile>();
}

internal static class NoteTables
{
    extension(AccountsDb db)
    {
        public DbSet<NoteRow> Notes => db.Set<NoteRow>();
    }
}
