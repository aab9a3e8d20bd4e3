using System.Security.Cryptography;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Backups.Archives;
using Growr.Features.Core;
using Growr.Host.Tests.Support;
using Growr.Node.Custody;
using Growr.Node.Running;

namespace Growr.Host.Tests.Backup.Moving;

/// <summary>An organization leaves a node whose secret was stolen.</summary>
public sealed class NewKeysTests(CopiedOffice office) : IClassFixture<CopiedOffice>
{
    private const string Reason = "Counted twice.", Person = "amina";

    private TenantId Tenant => office.Lender.Tenant;

    [Fact]
    public async Task The_stolen_keys_open_nothing_new_and_all_that_was_protected_survives_the_next_move()
    {
        await using var host = new TestHost();
        office.Copy.WithKeys(CopyKeys.Renew).ArriveAt(host.Place);
        var renewed = await host.StartAsync();
        var stolen = office.Host.Node.Get<AccountKeys>();
        var oldText = stolen.SealReason(Tenant, Reason);
        var newText = renewed.Get<AccountKeys>().SealReason(Tenant, Reason);
        var oldPin = await office.Host.Node.Get<SecretHasher>().HashAsync(Tenant, Person, Lender.Pin);
        var newPin = (await renewed.Get<SecretHasher>().RehashAsync(Tenant, Person, Lender.Pin, oldPin))!;

        Assert.ThrowsAny<CryptographicException>(() => stolen.OpenReason(Tenant, newText));
        Assert.NotEqual(NonceOf(oldText), NonceOf(newText));
        Assert.Equal(newText, renewed.Get<AccountKeys>().SealReason(Tenant, Reason));
        Assert.False(await office.Host.Node.Get<SecretHasher>().IsRightAsync(Person, Lender.Pin, newPin));
        Assert.Null(await renewed.Get<SecretHasher>().RehashAsync(Tenant, Person, Lender.Pin, newPin));

        var (user, asked) = (EntityId.Of(Tenant, "users", Person), new CommandId("reset"));
        Assert.NotEqual(CodesOf(office.Host.Node), CodesOf(renewed.Node));
        Assert.NotEqual(HashOf(office.Host.Node), HashOf(renewed.Node));

        var move = new OrganizationChange.Move("https://b.example") { Command = new("move") };
        host.Node.ChangeOrganization(Tenant, move).OrThrow();
        await host.StopAsync();
        Assert.Contains("has got new keys", Assert.Throws<UserError>(() => office.Copy.ArriveAt(host.Place)).Message);

        await using var next = new TestHost();
        TestMove.Copy(host.Place, Tenant, host.Clock).WithKeys(CopyKeys.Renew).ArriveAt(next.Place);
        var moved = await next.StartAsync();
        Assert.All([oldText, newText], box => Assert.Equal(Reason, moved.Get<AccountKeys>().OpenReason(Tenant, box)));
        foreach (var hash in (string[])[oldPin, newPin])
            Assert.True(await moved.Get<SecretHasher>().IsRightAsync(Person, Lender.Pin, hash));

        // Six digits are the same by chance now and then, but not twice.
        string CodesOf(GrowrNode node) =>
            AccountsFeature.CodesOf(node, "a").Make(user, asked) + AccountsFeature.CodesOf(node, "b").Make(user, asked);

        string HashOf(GrowrNode node) => AccountsFeature.CodesOf(node, "a").Hash(user, "123456");

        static string NonceOf(string box) => box.Split(':')[2][..16];
    }

    [Fact]
    public void A_copy_is_not_added_to_the_data_of_an_earlier_release()
    {
        using var folder = new TestFolder();
        TestMove.Run(office.Host.Place, office.Neighbour.Tenant, new(folder.Path), office.Host.Clock);
        // The books and the journal each have the mark, and neither can be lowered by the node.
        Directory.Delete(Path.Combine(folder.Path, NodeFolder.CoresName), recursive: true);
        Directory.CreateDirectory(Path.Combine(folder.Path, NodeFolder.CoresName));
        ArchiveTests.Sql(folder, NodeFolder.JournalName, "PRAGMA user_version = 1004000");

        var refused = Assert.Throws<UserError>(() => office.Copy.ArriveAt(new(folder.Path)));

        Assert.EndsWith("Start it with this release first.", refused.Message, StringComparison.Ordinal);
        Assert.Equal(["1004000"], ArchiveTests.Sql(folder, NodeFolder.JournalName, "PRAGMA user_version"));
    }

    [Fact]
    public async Task The_option_renews_the_keys_of_a_copy_and_is_refused_for_a_whole_node()
    {
        using var folder = new TestFolder();
        var file = Path.Combine(folder.Path, "copy");
        var data = Path.Combine(folder.Path, "data");
        Assert.Empty((await RunAsync(
            "backup", "--data", office.Host.Place.Folder, "--to", file, "--organization", Tenant.Value)).Errors);

        Assert.Empty((await RunAsync("restore", file, "--data", data, "--new-keys")).Errors);

        using var secret = KeyStore.Open(data, mayCreate: false);
        Assert.Single(new KeyRing(secret, Path.Combine(data, NodeFolder.CustodyName, KeyRing.Name)).RenewalsOf(Tenant));
        var ofNode = NodeKeys.Collect(office.Host.Place, shared: null, office.Copy.Note);
        Assert.Contains("only for the copy", Assert.Throws<UserError>(() => CopyKeys.Renew(ofNode)).Message);

        Task<GrowrResult> RunAsync(params string[] arguments) => InProcess.RunAsync(
            [.. arguments, "--passphrase-file", folder.Write("passphrase", "four random words here")]);
    }
}
