using System.IO.Compression;
using System.Net;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Features.Core;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Investing;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Host.Tests.Features.Tenancy;

public sealed class OrganizationExportTests(LendingHouse shared, PostgresServer server)
    : IClassFixture<LendingHouse>, IDisposable
{
    private readonly TestFolder _folder = new();

    [Theory, Requires(Need.PostgreSql)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_export_has_all_of_one_organization_and_can_be_checked_without_the_node(bool isPostgreSql)
    {
        await using var house = new LendingHouse { Database = isPostgreSql ? await server.NewDatabaseAsync() : null };
        var (borrower, person) = await house.BorrowerAsync("+254726000001", name: "Akinyi Ödhiambo");
        await house.PaidOutAsync(borrower, await house.AppliedAsync(borrower, person));
        await house.KeptBorrowerAsync("+254726000002", "ClaimCanary");
        await house.ContractedAsync(house.Investor, house.Project);
        await house.Stranger.ProjectAsync("ForeignCanary");

        using var answer = await house.Admin.ExportAsync();
        await ZipFile.ExtractToDirectoryAsync(await answer.Content.ReadAsStreamAsync(), _folder.Path);
        using var check = System.Diagnostics.Process.Start("sh",
            ["-ec", $"cd '{_folder.Path}'; sha256sum --quiet -c SHA256SUMS"]);
        await check.WaitForExitAsync();
        Assert.Equal(0, check.ExitCode);

        var node = new Remains(house.DataFolder, house.Database);
        using var journal = node.Open();
        using var accounts = node.Open("accounts.db");
        var stored = journal.Rows("SELECT persistence_id FROM journal ORDER BY ordering", row => row.GetString(0));
        Assert.Equal(
            stored.Where(id => id.Split('/') is [var of, not ("records" or "holders"), _] && of == house.Organization),
            Texts("events.jsonl", "entity"));
        Assert.Contains("Akinyi Ödhiambo", Texts("people.jsonl", "name"));
        Assert.Equal([await borrower.IdAsync()], Texts("borrowers.jsonl", "userId"));
        Assert.Equal("exportOrganization", Texts("audit.jsonl", "action").Last());
        Assert.Equal(2, Directory.GetFiles(PathOf("documents"), "*.pdf").Length);
        Assert.Equal(8, Directory.GetDirectories(PathOf("books")).Length);
        Assert.All(Directory.GetDirectories(PathOf("books")), AssertSigned);
        var export = new Remains(_folder.Path, null);
        Assert.Contains("books/projects/rows.jsonl", export.Files("Dairy goats"));
        Assert.Contains("intents.jsonl", export.Files("Lake Bank"));
        var secrets = accounts.Rows("SELECT \"SecretHash\" FROM users", row => row.GetString(0));
        Assert.Empty(export.Files(["ForeignCanary", "nakuru", "ClaimCanary",
            await house.Stranger.IdAsync(), .. secrets]));
    }

    [Fact]
    public async Task What_happens_while_an_export_is_written_is_not_in_it()
    {
        var (id, admin) = await shared.OrganizationAsync("Moment");
        await admin.ProjectAsync("Early");
        await Task.WhenAll(Enumerable.Range(0, 600).Select(_ =>
            shared.Gate.Get<AuditLog>().AppendAsync(new TenantId(id), ActorId.System, "early", null, AuditLog.Done)));
        using var export = await BeginAsync(id);
        await admin.ProjectAsync("LateCanary");
        var (late, _) = await ApiNode.InviteAsync(admin, "BORROWER", "+254726000003", null);
        await shared.Node.BooksOf(new TenantId(id)).CaughtUpAsync();

        using var zip = new MemoryStream();
        await export.WriteAsync(zip, CancellationToken.None);
        await ZipFile.ExtractToDirectoryAsync(zip, _folder.Path);
        Assert.Empty(new Remains(_folder.Path, null).Files("LateCanary", late));
        Assert.Equal(600, Texts("audit.jsonl", "action").Count(action => action == "early"));
        AssertSigned(PathOf("books/projects"));
    }

    [Fact, Slow]
    public async Task An_export_that_a_deletion_cuts_short_cannot_be_opened()
    {
        var (id, _) = await shared.OrganizationAsync("Cut");
        using var export = await BeginAsync(id);
        await shared.Operator.DeleteAsync(id, "Cut");
        using var zip = new MemoryStream();
        await Assert.ThrowsAnyAsync<Exception>(() => export.WriteAsync(zip, CancellationToken.None));
        Assert.Throws<InvalidDataException>(() => new ZipArchive(zip));
    }

    [Fact]
    public async Task A_damaged_document_is_named_and_keeps_nobody_from_the_rest()
    {
        var (id, admin) = await shared.OrganizationAsync("Damaged");
        var documents = Directory.CreateDirectory(Path.Combine(shared.DataFolder, "documents", id));
        await File.WriteAllTextAsync(Path.Combine(documents.FullName, "0a.json"), "{");
        using var answer = await admin.ExportAsync();
        await ZipFile.ExtractToDirectoryAsync(await answer.Content.ReadAsStreamAsync(), _folder.Path);
        Assert.Equal("""["documents/0a"]""", Texts("export.json", "damaged").Single());
    }

    [Fact]
    public async Task Only_admins_get_an_export_and_only_a_whole_one()
    {
        Assert.Equal(HttpStatusCode.Unauthorized, (await shared.Public.ExportAsync()).StatusCode);
        foreach (var other in (ApiClient[])[shared.Operator, shared.Agent, shared.Investor])
            Assert.Equal(HttpStatusCode.Forbidden, (await other.ExportAsync()).StatusCode);
        Assert.Equal(HttpStatusCode.BadRequest, (await shared.Admin.ExportAsync("?from=2026-01-01")).StatusCode);
    }

    public void Dispose() => _folder.Dispose();

    private Task<OrganizationExport> BeginAsync(string id) =>
        shared.Gate.Get<OrganizationExporter>().BeginAsync(new TenantId(id));

    /// <summary>Hashes the blocks again, and checks the signature over them.</summary>
    private void AssertSigned(string book)
    {
        var (roots, length) = (new List<TreeNode>(), 0UL);
        foreach (var block in Lines($"{book}/blocks.jsonl"))
        {
            roots.Add(MerkleTree.Leaf(length++, block.GetBytesFromBase64()));
            for (var size = length; size % 2 == 0; size /= 2)
                roots = [.. roots[..^2], MerkleTree.Parent(roots[^2], roots[^1])];
        }
        Assert.True(Manifest.TryDecode(Bytes("manifest"), out var manifest));
        var head = new LogHead(0, length, 0, MerkleTree.TreeHash([.. roots]), Bytes("signature"));
        Assert.Null(TreeSignature.Verify(manifest!, new CoreKey(Bytes("key")), head));

        byte[] Bytes(string field) => Convert.FromHexString(Texts($"{book}/head.json", field).Single());
    }

    private IEnumerable<string> Texts(string file, string field) =>
        Lines(file).Select(one => $"{one.GetProperty(field)}");

    private IEnumerable<JsonElement> Lines(string file) =>
        File.ReadLines(PathOf(file)).Select(one => JsonElement.Parse(one));

    private string PathOf(string name) => Path.Combine(_folder.Path, name);
}
