using Growr.Actors.Common;
using Growr.Host.Tests.Features.Documents;
using Growr.Host.Tests.Support;
using Growr.Node.Documents;
using Npgsql;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>Two members and the documents in one database.</summary>
[Requires(Need.PostgreSql)]
public sealed class SharedDocumentTests(PostgresServer server)
{
    private static readonly TenantId Tenant = new("ahero");
    private readonly SignableDocument _document = DocumentSamples.Agreement();

    [Fact]
    public async Task Every_signature_is_kept_also_when_two_members_add_theirs_at_the_same_moment()
    {
        var database = await NewDatabaseAsync();
        var kisumu = new DocumentRows(new PostgresDatabase(database));
        var busia = new DocumentRows(new PostgresDatabase(database));
        busia.Add(Tenant, _document.Hash, "too early");
        Parallel.Invoke(
            () => kisumu.Keep(Tenant, _document, () => ["lender"]),
            () => busia.Keep(Tenant, _document, () => ["lender"])
        );
        Parallel.Invoke(() => Sign(kisumu, "k"), () => Sign(busia, "b"), () => Sign(kisumu, "b"));
        var found = busia.Find(Tenant, _document.Hash)!;
        Assert.Equal((_document.Title, 41), (found.Title, found.Signatures.Length));
        Assert.Equal(_document.Content, found.Content);
        Assert.Equal("lender", found.Signatures[0]);
        Assert.Equal(41, found.Signatures.Distinct().Count());
        Assert.Null(busia.Find(new TenantId("bomet"), _document.Hash));
    }

    [Fact]
    public async Task A_damaged_row_is_not_passed_off_as_what_was_signed()
    {
        var database = await NewDatabaseAsync();
        var documents = new DocumentRows(new PostgresDatabase(database));
        documents.Keep(Tenant, _document, () => []);
        new PostgresDatabase(database).Change(connection =>
            connection.Run("UPDATE growr_document SET content = '\\x00'"));
        var damaged = Assert.Throws<InvalidDataException>(() => documents.Find(Tenant, _document.Hash));
        Assert.Equal($"The document {_document.Hash} of ahero in the database is damaged.", damaged.Message);
    }

    private void Sign(DocumentRows documents, string who)
    {
        for (var i = 0; i < 20; i++)
            documents.Add(Tenant, _document.Hash, $"{who}{i}");
    }

    private async Task<string> NewDatabaseAsync()
    {
        var database = await server.NewDatabaseAsync();
        await using var connection = new NpgsqlConnection(database);
        await connection.OpenAsync();
        DocumentRows.MakeTable(connection, []);
        return database;
    }
}
