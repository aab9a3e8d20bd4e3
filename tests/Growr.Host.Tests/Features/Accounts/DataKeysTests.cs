using System.Buffers.Text;
using System.Reflection;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Host.Run;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Accounts;

public sealed class DataKeysTests(PostgresServer server)
{
    private const string Phone = "+254700000001";

    [Theory, Requires(Need.PostgreSql)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task After_a_rotation_all_of_a_user_is_sealed_with_the_new_key_and_the_old_one_is_gone(bool isPostgreSql)
    {
        await using var world = await PostedWorld.OpenAsync(isPostgreSql ? await server.NewDatabaseAsync() : null);
        var user = await FullUserAsync(world);
        var before = await world.RowAsync(user);
        Assert.Equal(SealedColumns.Length, BoxesOf(before).Count);
        Assert.All(BoxesOf(before), box => Assert.Equal("dk-1", KeyOf(box)));
        // More than are sealed anew at a time.
        for (var i = 0; i < 60; i++) await world.InviteAsync($"other {i}", $"+2547100000{i:00}");

        await RotateAsync(world);

        Assert.All(await world.Store.DoAsync(db => Task.FromResult(db.Users.ToList())), row => Assert.All(BoxesOf(row), box => Assert.Equal("dk-2", KeyOf(box))));
        Assert.Equal((user.Name, Phone, "why"), await world.Users.FindAsync(user.Id) is { } found ? (found.Name, found.Phone, found.StatusReason) : default);
        Assert.DoesNotContain("\"dk-1\"", await File.ReadAllTextAsync(Path.Combine(world.CustodyFolder, "keyring.json"), TestContext.Current.CancellationToken), StringComparison.Ordinal);
        Assert.Throws<CryptographicException>(() => world.Users.Shown(before));
    }

    [Fact]
    public async Task A_rotation_that_was_cut_off_goes_on_when_it_is_asked_for_again()
    {
        await using var world = await PostedWorld.OpenAsync();
        var first = (await world.InviteAsync("first")).User;
        await Assert.ThrowsAsync<IOException>(() => world.Persons.RotateTenantAsync(PostedWorld.Coop, () => throw new IOException("cut")));
        var second = (await world.InviteAsync("second", "+254700000002")).User;
        Assert.Equal(("dk-1", "dk-2"), (KeyOf((await world.RowAsync(first)).Name), KeyOf((await world.RowAsync(second)).Name)));
        Assert.Equal(Phone, (await world.Users.FindAsync(first.Id))?.Phone);

        await RotateAsync(world);

        foreach (var user in (User[])[first, second])
        {
            Assert.Equal("dk-3", KeyOf((await world.RowAsync(user)).Name));
            Assert.Equal(user, await world.Users.FindAsync(user.Id));
        }
    }

    [Fact]
    public async Task The_old_key_waits_for_who_seals_or_opens_with_it()
    {
        await using var world = await PostedWorld.OpenAsync();
        var user = (await world.InviteAsync("first")).User;
        var (mayStore, mayOpen) = (new TaskCompletionSource(), new TaskCompletionSource());
        var stored = world.Store.DoAsync(async db =>
        {
            var row = world.Users.Row("late", UserType.Borrower, PostedWorld.Coop, "Late", Contact.Phone("+254700000002")!, "en", UserStatus.Invited);
            await mayStore.Task;
            return db.Users.Add(row).Entity;
        });
        var rotated = RotateAsync(world);
        var opened = world.Store.DoAsync(async db =>
        {
            var row = (await db.Users.FindAsync(user.Id.Value))!;
            Assert.Equal("dk-1", KeyOf(row.Name));
            await mayOpen.Task;
            return world.Users.Shown(row);
        });
        mayStore.SetResult();
        await stored;
        await Wait.UntilAsync(async () => KeyOf((await world.RowAsync(user)).Name) == "dk-2");
        // Takes longer than to destroy a key.
        for (var i = 0; i < 10; i++) await world.InviteAsync($"meanwhile {i}", $"+25470000010{i}");
        Assert.False(rotated.IsCompleted);
        mayOpen.SetResult();
        Assert.Equal(user, await opened);
        await rotated;
        Assert.Equal("Late", (await world.Users.FindAsync(new ActorId("late")))?.Name);
    }

    [Fact]
    public async Task A_box_from_before_organizations_had_keys_for_it_is_read_and_sealed_anew()
    {
        await using var world = await PostedWorld.OpenAsync();
        var user = (await world.InviteAsync("first")).User;
        await world.Store.DoAsync(async db =>
        {
            var row = (await db.Users.FindAsync(user.Id.Value))!;
            // In form and key what is sealed for commands is the same.
            return row.Name = Base64Url.DecodeFromChars(world.Keys.SealAlike(row.Id, "name", "Of Old"));
        });
        Assert.Equal("Of Old", (await world.Users.FindAsync(user.Id))?.Name);
        await RotateAsync(world);
        Assert.Equal("dk-2", KeyOf((await world.RowAsync(user)).Name));
        Assert.Equal("Of Old", (await world.Users.FindAsync(user.Id))?.Name);
    }

    [Fact]
    public async Task A_box_opens_for_its_user_organization_and_field_alone()
    {
        await using var world = await PostedWorld.OpenAsync();
        var row = await world.RowAsync((await world.InviteAsync("first")).User);
        Assert.Equal("Some One", world.Keys.Open(row, "name", row.Name));
        UserRow Other(string id, TenantId tenant) => world.Users.Row(id, row.Type, tenant, "Other", Contact.Phone("+254700000002")!, "en", row.Status);
        Assert.Throws<CryptographicException>(() => world.Keys.Open(Other("other", PostedWorld.Coop), "name", row.Name));
        Assert.Throws<CryptographicException>(() => world.Keys.Open(Other(row.Id, new TenantId("guild")), "name", row.Name));
        Assert.Throws<CryptographicException>(() => world.Keys.Open(row, "reason", row.Name));
    }

    /// <summary>With something in every column that is sealed.</summary>
    private static async Task<User> FullUserAsync(PostedWorld world)
    {
        var user = (await world.InviteAsync("first")).User;
        await world.Store.DoAsync(async db =>
        {
            var row = (await db.Users.FindAsync(user.Id.Value))!;
            (row.TotpSecret, row.TotpPending) = (world.Keys.Seal(row, "totp", "AAAA"), world.Keys.Seal(row, "totp", "BBBB"));
            (row.StatusReason, row.InvestorProfile, row.Profile) = (world.Keys.Seal(row, "reason", "why"), world.Keys.Seal(row, "investor", "null"), world.Keys.Seal(row, "profile", "[]"));
            row.Membership = world.Keys.Seal(row, "membership", "null");
            return row;
        });
        return user;
    }

    private static Task RotateAsync(PostedWorld world) =>
        new DataKeys(world.Store, world.Keys, world.Persons, Composition.Features).RotateAsync(PostedWorld.Coop);

    private static List<byte[]> BoxesOf(UserRow row) => [.. SealedColumns.Select(column => column.GetValue(row)).OfType<byte[]>()];

    private static string KeyOf(byte[] box) => JsonNode.Parse(box)!["keyId"]!.GetValue<string>();

    // A column that comes to be must be sealed anew, too.
    private static readonly PropertyInfo[] SealedColumns = [.. typeof(UserRow).GetProperties().Where(one => one.PropertyType == typeof(byte[]))];
}
