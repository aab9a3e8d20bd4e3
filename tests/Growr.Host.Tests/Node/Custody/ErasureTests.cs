using System.Text;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Custody;

/// <summary>What is left of a person on the disk, looked for byte by byte.</summary>
public sealed class ErasureTests
{
    private static readonly TenantId Coop = new("coop");
    private static readonly ActorId Admin = new("admin");
    private static readonly ActorId Canary = new("canary");
    private static readonly EntityId Id = WalletGateway.IdOf(Coop, Canary);

    [Fact]
    public async Task Claims_are_nowhere_on_the_disk_and_after_erasure_a_backup_of_before_does_not_open()
    {
        using var folder = new TestFolder();
        var data = Path.Combine(folder.Path, "data");
        string wrapped;
        await using (var node = await StartAsync(data))
        {
            await node.AddOrganizationAsync(Organization);
            await IssueAsync(node);
            using var opened = await node.Wallets.OpenAsync(Id);
            Assert.Single(opened!.Credentials);
            wrapped = JsonNode.Parse(File.ReadAllText(PersonFile(data)))!["keys"]![0]!["box"]!["ct"]!.GetValue<string>();
            Assert.NotEmpty(FilesWith(data, wrapped));
        }
        Assert.Empty(FilesWith(data, "Zyxwvaline"));
        Assert.Empty(FilesWith(data, Convert.ToBase64String(Encoding.UTF8.GetBytes("Zyxwvaline")).TrimEnd('=')));
        var backup = Path.Combine(folder.Path, "backup");
        foreach (var path in Directory.GetFiles(data, "*", SearchOption.AllDirectories).Where(path => !path.Contains("custody", StringComparison.Ordinal))) Copy(path, path.Replace(data, backup, StringComparison.Ordinal));
        await using (var node = await StartAsync(data))
        {
            Assert.IsType<Replies.Done>(await node.WalletMoves.EraseAsync(Id, new CommandId("erase"), Canary));
            Assert.Null(await node.Wallets.OpenAsync(Id));
        }
        Assert.Empty(FilesWith(data, wrapped));
        // Everything of before but the keys, with the keys of after.
        foreach (var path in Directory.GetFiles(Path.Combine(data, "custody"), "*", SearchOption.AllDirectories)) Copy(path, path.Replace(data, backup, StringComparison.Ordinal));
        await using (var node = await StartAsync(backup))
        {
            Assert.Single((await node.Wallets.Find(Id))!.Credentials);
            await Assert.ThrowsAsync<System.Security.Cryptography.CryptographicException>(() => node.Wallets.OpenAsync(Id));
        }
    }

    private static Task<GrowrNode> StartAsync(string data) => OwnNode.StartAsync(new NodeSettings { DataFolder = data });

    private static async Task IssueAsync(GrowrNode node)
    {
        var record = await node.Wallets.EnsureAsync(Id, new CommandId("begin"), Canary);
        var issued = Assert.IsType<IssueOutcome.Issued>(await node.Issuing.IssueAsync(new IssueOrder
        {
            Tenant = Coop, CommandId = new CommandId("issue"), By = Admin, CredentialId = "credential-1", Category = "kyc", Person = Canary, Holder = WalletGateway.HolderOf(record),
            Claims = new JsonObject
            {
                ["given_name"] = "Zyxwvaline", ["family_name"] = "Zyxwvaline", ["birthdate"] = "1991-02-03", ["kyc_level"] = "BASIC", ["aml_clear"] = true, ["checked_at"] = "2026-01-01",
            },
        }));
        Assert.True(HeldCredential.TryRead(issued.Text, out var held));
        Assert.IsType<Replies.Done>(await node.Wallets.StoreAsync(Id, new CommandId("store"), Admin, held));
    }

    private static string PersonFile(string data) =>
        Directory.GetFiles(Path.Combine(data, "custody"), "*.json", SearchOption.AllDirectories).Single(path => !path.EndsWith("keyring.json", StringComparison.Ordinal));

    private static IEnumerable<string> FilesWith(string data, string text) => Directory.GetFiles(data, "*", SearchOption.AllDirectories)
        .Where(path => File.ReadAllBytes(path).AsSpan().IndexOf(Encoding.UTF8.GetBytes(text)) >= 0);

    private static void Copy(string from, string to)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(to)!);
        File.Copy(from, to);
        if (!OperatingSystem.IsWindows()) File.SetUnixFileMode(to, File.GetUnixFileMode(from));
    }

    private static Organization Organization => new()
    {
        Id = Coop, Name = "Coop", LegalName = "Coop", Kind = OrganizationKind.Cooperative, Country = "KE", TimeZone = "Africa/Nairobi", Locale = "en", Currency = Currency.Parse("KES"),
    };
}
