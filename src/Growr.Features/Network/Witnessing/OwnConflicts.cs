using Growr.Actors.Marketplace.Witnessing;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Network.Witnessing;

/// <summary>
/// What other nodes have proven against our own organizations. Only our own signatures count, so nobody can raise a
/// false alarm. It ends when the books with two histories are closed.
/// </summary>
internal sealed class OwnConflicts(OwnOrganizations organizations, AccountsStore store, NetworkMetrics metrics)
{
    /// <returns>False if the claim is about one of our organizations, and proves nothing.</returns>
    public async Task<bool> TakeAsync(string did, Conflict claim)
    {
        var book = claim.Book.ToId();
        if (await organizations.FindAsync(did) is not { } own || !own.Manifest.IsOpen(book))
            return true;
        if (claim.ProvenAgainst(own.Manifest) is null)
        {
            metrics.Refused("conflict");
            return false;
        }
        await store.DoAsync(async db =>
            await db.FindAsync<OwnConflictRow>(book) ?? db.Add(new OwnConflictRow { Book = book }).Entity);
        return true;
    }

    /// <summary>The organizations that still write such a book.</summary>
    public async Task<List<OwnOrganization>> MarkedAsync()
    {
        var books = await store.DoAsync(db => db.Set<OwnConflictRow>().Select(row => row.Book).ToListAsync());
        return books is [] ? [] : (await organizations.ListedAsync()).FindAll(own => books.Exists(own.Manifest.IsOpen));
    }
}

/// <summary>A public book of this node of which another node holds two histories.</summary>
internal sealed class OwnConflictRow
{
    public const string Table = "network_own_conflicts";

    public required string Book { get; init; }
}

[DbContext(typeof(AccountsDb))]
[Migration("0213_OwnConflicts")]
internal sealed class OwnConflictsMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.CreateTable("network_own_conflicts", columns: table => new
        {
            Book = table.Column<string>(),
        }, constraints: table => table.PrimaryKey("PK_network_own_conflicts", row => row.Book));
}
