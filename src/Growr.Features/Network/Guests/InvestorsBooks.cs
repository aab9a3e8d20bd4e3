using System.Data.Common;
using Growr.Actors.Books;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Guests;

/// <summary>
/// The cores of our <see cref="InvestorsBook"/>s. Their bytes follow from the journal, so they are written only once an
/// investor asks. No witness knows how far one went, so a journal that may have lost events gets new cores.
/// </summary>
internal sealed class InvestorsBooks(GrowrNode node, AccountsStore store)
{
    // An organization's books are opened and written by one caller at a time.
    private readonly KeyedLock _turns = new();

    /// <summary>The book of a project, up to date and following the journal. Call it on the home.</summary>
    /// <exception cref="RefusedError">The book is out of service.</exception>
    public Task<BookHandle> WriteAsync(Organization lender, ProjectKey project) => _turns.RunAsync(
        [lender.Id.Value], async () =>
        {
            var rows = await store.DoAsync(db => CurrentAsync(db, lender, project));
            // All of the organization at once, so that they share one reading of its journal.
            var books = (await Task.WhenAll(rows.Select(row => OpenAsync(row.Name)))).OfType<BookHandle>().ToList();
            await node.BooksOf(lender.Id).WriteAlsoAsync(books);
            return books.Find(book => book.Kind.Name == InvestorsBook.NameOf(project))
                ?? throw new RefusedError(PeerCalls.NotNow);
        });

    /// <summary>Opens a core, with everything that other members of a cluster have written. Peers do not find it.
    /// </summary>
    /// <returns>Null if it is out of service.</returns>
    public async Task<BookHandle?> OpenAsync(string name)
    {
        switch (await BookCores.OpenOneAsync(node.Feeds, new FeedCommands.OpenOwn(name, IsShared: false)))
        {
            case FeedReplies.Opened opened:
                var book = new BookHandle(InvestorsBook.KindOf(name)!, opened.CoreKey, opened.Core, null, false);
                if (node.Homes is not null) await BookCores.CatchUpAsync(node.Feeds, [book]);
                return book;
            // Damage can be repaired. A book of which an investor has shown another version cannot go on.
            case FeedReplies.OpenRefused { IsOutOfService: true } no when !node.Folder.Quarantine.Contains(no.CoreKey):
                await store.ChangeAsync(db => db.Set<InvestorsBookRow>().Where(row => row.Name == name)
                    .ExecuteUpdateAsync(set => set.SetProperty(row => row.IsClosed, true)));
                return null;
            default:
                return null;
        }
    }

    public static void CloseAll(DbConnection restored) =>
        restored.Run("""UPDATE investors_books SET "IsClosed" = TRUE""");

    private static async Task<List<InvestorsBookRow>> CurrentAsync(
        AccountsDb db, Organization lender, ProjectKey project)
    {
        var rows = await db.Set<InvestorsBookRow>()
            .Where(row => row.TenantId == lender.Id.Value && !row.IsClosed && row.Edition == lender.BookEdition)
            .OrderBy(row => row.Name).ToListAsync();
        if (!rows.Exists(row => row.ProjectKey == project.Value))
            rows.Add(db.Add(new InvestorsBookRow
            {
                Name = InvestorsBook.CoreNameOf(lender.Id, project, Ids.NewRandom()),
                TenantId = lender.Id.Value,
                ProjectKey = project.Value,
                Edition = lender.BookEdition,
            }).Entity);
        return rows;
    }
}

/// <summary>It is stored before its core is made, so that deleting the organization finds every core.</summary>
internal sealed class InvestorsBookRow
{
    /// <summary>The name of the core, from which its key derives.</summary>
    public required string Name { get; init; }

    public required string TenantId { get; init; }

    public required string ProjectKey { get; init; }

    /// <summary>The edition of the organization's other books, with which this one ends.</summary>
    public string? Edition { get; init; }

    public bool IsClosed { get; init; }
}
