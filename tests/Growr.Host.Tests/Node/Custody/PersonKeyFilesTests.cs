using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Identity.Custody;
using Growr.Host.Tests.Support;
using Growr.Node.Custody;

namespace Growr.Host.Tests.Node.Custody;

public sealed class PersonKeyFilesTests : IDisposable
{
    private static readonly TenantId Coop = new("coop");
    private static readonly ActorId Amina = new("amina");
    private static readonly ActorId Baraka = new("baraka");
    private readonly TestFolder _folder = new();
    private readonly KeyStore _root;

    public PersonKeyFilesTests() => _root = KeyStore.Open(_folder.Path, mayCreate: true);

    [Fact]
    public void A_key_is_the_same_after_a_restart_and_another_for_everybody()
    {
        SealedBox box;
        using (var key = Open().Add(Coop, Amina)) box = key.Seal("place", "secret"u8);
        Assert.True(Opens(Open(), Amina, box));
        Open().Add(Coop, Baraka).Dispose();
        using var other = Open().Add(new TenantId("other"), Amina);
        Assert.False(Opens(Open(), Baraka, box));
        Assert.False(other.TryOpen("place", box, out _));
    }

    [Fact]
    public async Task Rotating_the_upper_layers_wraps_persons_keys_anew_and_changes_none()
    {
        SealedBox box;
        using (var key = Open().Add(Coop, Amina)) box = key.Seal("place", "secret"u8);
        var before = Files();
        var files = Open();
        await files.RotateTenantAsync(Coop, () => Task.CompletedTask);
        Assert.True(Opens(files, Amina, box));
        files.RotateMaster();
        Assert.True(Opens(files, Amina, box));
        Assert.True(Opens(Open(), Amina, box));
        Assert.DoesNotContain("\"dk-1\"", string.Concat(Files().Values), StringComparison.Ordinal);
        Assert.DoesNotContain("\"mk-1\"", string.Concat(Files().Values), StringComparison.Ordinal);
        // A copy of the person's file from before opens nothing any more: what wrapped it is gone.
        var path = before.Keys.Single(name => !name.EndsWith("keyring.json", StringComparison.Ordinal));
        File.WriteAllText(path, before[path]);
        Assert.Throws<CryptographicException>(() => Open().Find(Coop, Amina, box.KeyId));
    }

    [Fact]
    public void A_new_key_stands_beside_the_old_one_until_that_is_destroyed()
    {
        var files = Open();
        using var first = files.Add(Coop, Amina);
        using var second = files.Add(Coop, Amina);
        files.Destroy(Coop, Amina, first.Id);
        files.Destroy(Coop, Amina, first.Id);
        Assert.Null(files.Find(Coop, Amina, first.Id));
        using var left = files.Find(Coop, Amina, second.Id);
        Assert.NotNull(left);
    }

    [Fact]
    public void The_last_key_takes_its_file_with_it_and_its_name_is_not_given_again()
    {
        SealedBox box;
        using (var key = Open().Add(Coop, Amina)) box = key.Seal("place", "secret"u8);
        Open().Destroy(Coop, Amina, box.KeyId);
        Assert.Equal("keyring.json", Path.GetFileName(Assert.Single(Files()).Key));
        using var again = Open().Add(Coop, Amina);
        Assert.NotEqual(box.KeyId, again.Id);
        Assert.False(again.TryOpen("place", box, out _));
    }

    [Fact]
    public void What_a_cut_left_of_a_persons_file_is_in_nobodys_way_and_goes_with_the_next()
    {
        Open().Add(Coop, Amina).Dispose();
        var path = Files().Keys.Single(name => !name.EndsWith("keyring.json", StringComparison.Ordinal));
        File.Copy(path, path + ".new");
        File.Move(path, path + ".gone");
        using var next = Open().Add(Coop, Amina);
        Assert.Equal([path], Files().Keys.Where(name => !name.EndsWith("keyring.json", StringComparison.Ordinal)));

        File.Copy(path, path + ".new");
        File.Copy(path, path + ".gone");
        Open().Destroy(Coop, Amina, next.Id);
        Assert.Equal("keyring.json", Path.GetFileName(Assert.Single(Files()).Key));
    }

    [Fact]
    public void The_files_are_their_owners_alone_and_open_with_this_nodes_secret_only()
    {
        using var key = Open().Add(Coop, Amina);
        foreach (var path in Files().Keys)
            if (!OperatingSystem.IsWindows()) Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(path));
        using var stranger = KeyStore.Ephemeral();
        Assert.Throws<CryptographicException>(() => new PersonKeyFiles(stranger, Folder).Find(Coop, Amina, key.Id));
    }

    [Fact]
    public void A_damaged_seed_is_the_fault_of_its_organization_and_does_not_stop_a_rotation()
    {
        var ring = Open().Ring;
        ring.Adopt(ring, Coop, [$"blinding/{Coop}"]);
        ring.RequireSound(Coop);
        var path = Path.Combine(Folder, KeyRing.Name);
        var stored = JsonNode.Parse(File.ReadAllText(path))!;
        stored["seeds"]![Coop.Value]![0]!["box"]!["tag"] = new string('A', 22);
        File.WriteAllText(path, stored.ToJsonString());

        var damaged = Open().Ring;
        Assert.Throws<CryptographicException>(() => damaged.RequireSound(Coop));
        damaged.RequireSound(new TenantId("other"));
        Assert.Null(damaged.FindOwnerOfDamagedKey());
    }

    public void Dispose()
    {
        _root.Dispose();
        _folder.Dispose();
    }

    private string Folder => Path.Combine(_folder.Path, "custody");

    private PersonKeyFiles Open() => new(_root, Folder);

    private Dictionary<string, string> Files() => Directory.GetFiles(Folder, "*", SearchOption.AllDirectories).ToDictionary(path => path, path => File.ReadAllText(path, Encoding.UTF8));

    private static bool Opens(PersonKeyFiles files, ActorId person, SealedBox box)
    {
        using var key = files.Find(Coop, person, box.KeyId);
        return key is not null && key.TryOpen("place", box, out _);
    }
}
