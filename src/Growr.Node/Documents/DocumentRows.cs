using System.Collections.Immutable;
using System.Data.Common;
using Growr.Actors.Common;

namespace Growr.Node.Documents;

/// <summary>Documents in a table that the members of a cluster share, a row each under its hash.</summary>
internal sealed class DocumentRows(Database database) : IDocuments
{
    /// <summary>Makes the table, and fills it.</summary>
    public static void MakeTable(
        DbConnection connection,
        IEnumerable<(string Tenant, string Hash, SignedDocument Document)> documents
    )
    {
        connection.Run(
            """
            CREATE TABLE growr_document (
                tenant text NOT NULL, hash text NOT NULL, title text NOT NULL, content bytea NOT NULL,
                signatures text[] NOT NULL, PRIMARY KEY (tenant, hash))
            """
        );
        foreach (var (tenant, hash, document) in documents)
            Write(connection, tenant, hash, document);
    }

    public void Keep(TenantId tenant, SignableDocument document, Func<ImmutableArray<string>> sign)
    {
        if (Find(tenant, document.Hash) is not null)
            return;
        var signed = new SignedDocument(document.Title, document.Content, sign());
        database.Change(connection => Write(connection, tenant.Value, document.Hash, signed));
    }

    public void Restore(TenantId tenant, string hash, SignedDocument document) =>
        database.Change(connection => Write(connection, tenant.Value, hash, document));

    public void Add(TenantId tenant, string hash, string signature)
    {
        if (Find(tenant, hash) is null)
            return;
        // In one statement, so that none is lost that another member adds at the same moment.
        database.Change(connection =>
            connection.Run(
                """
                UPDATE growr_document SET signatures = array_append(signatures, @p3)
                WHERE tenant = @p1 AND hash = @p2 AND NOT @p3 = ANY(signatures)
                """,
                tenant.Value,
                hash,
                signature
            )
        );
    }

    public SignedDocument? Find(TenantId tenant, string hash) =>
        database
            .Use(connection =>
                connection.Rows(
                    "SELECT title, content, signatures FROM growr_document WHERE tenant = @p1 AND hash = @p2",
                    row => new SignedDocument(
                        row.GetString(0),
                        (byte[])row.GetValue(1),
                        [.. (string[])row.GetValue(2)]
                    ),
                    tenant.Value,
                    hash
                )
            )
            .SingleOrDefault()
            ?.Checked(hash, $"The document {hash} of {tenant} in the database");

    public IReadOnlyList<string> HashesOf(TenantId tenant, string prefix = "") =>
        database.Use(connection => connection.Rows(
            "SELECT hash FROM growr_document WHERE tenant = @p1 AND hash LIKE @p2", row => row.GetString(0),
            tenant.Value, $"{prefix}%"));

    public long BytesOf(TenantId tenant) =>
        Select("COALESCE(SUM(length(content)), 0)", tenant, row => row.GetInt64(0))[0];

    private List<T> Select<T>(string what, TenantId tenant, Func<System.Data.IDataRecord, T> read) =>
        database.Use(connection =>
            connection.Rows($"SELECT {what} FROM growr_document WHERE tenant = @p1", read, tenant.Value)
        );

    public static void Write(DbConnection connection, string tenant, string hash, SignedDocument document) =>
        connection.Run(
            "INSERT INTO growr_document VALUES (@p1, @p2, @p3, @p4, @p5) ON CONFLICT DO NOTHING",
            tenant,
            hash,
            document.Title,
            document.Content,
            document.Signatures.ToArray()
        );
}
