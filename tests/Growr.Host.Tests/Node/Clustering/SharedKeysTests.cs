using System.Data;
using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Identity.Custody;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Host.Run;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Host.Tests.Support;
using Growr.Node.Clustering;
using Growr.Node.Custody;
using Microsoft.EntityFrameworkCore;
using Npgsql;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>Two members that seal with the same keys, while one of them replaces these.</summary>
[Requires(Need.PostgreSql)]
public sealed class SharedKeysTests(PostgresServer server)
{
    private static readonly TenantId Coop = PostedWorld.Coop;
    private static readonly ActorId Amina = new("amina");
    private readonly byte[] _nodeKey = RandomNumberGenerator.GetBytes(32);

    [Fact]
    public async Task Whatever_a_member_seals_while_another_replaces_the_data_key_opens_afterwards()
    {
        var database = await NewDatabaseAsync();
        await using var kisumu = await PostedWorld.JoinAsync(database, _nodeKey);
        await using var busia = await PostedWorld.JoinAsync(database, _nodeKey);
        var (boxes, isOver) = (new List<(ActorId Person, SealedBox Box)>(), false);
        var sealing = Task.Run(async () =>
        {
            for (var i = 0; !isOver || i < 40; i++)
            {
                await busia.InviteAsync($"user {i}", $"+2547{i:00000000}");
                var person = new ActorId($"person {i}");
                using var key = busia.Persons.Add(Coop, person);
                boxes.Add((person, key.Seal("place", "secret"u8)));
            }
        });
        for (var i = 0; i < 5; i++)
            await new DataKeys(kisumu.Store, kisumu.Keys, kisumu.Persons, Composition.Features).RotateAsync(Coop);
        isOver = true;
        await sealing;
        await new DataKeys(kisumu.Store, kisumu.Keys, kisumu.Persons, Composition.Features).RotateAsync(Coop);
        kisumu.Persons.RotateMaster();

        await using var later = await PostedWorld.JoinAsync(database, _nodeKey);
        foreach (var world in (PostedWorld[])[kisumu, busia, later])
        {
            var rows = await world.Store.DoAsync(db => Task.FromResult(db.Users.ToList()));
            Assert.Equal(boxes.Count, rows.Count);
            Assert.All(rows, row => Assert.Equal("Some One", world.Users.Shown(row).Name));
            Assert.All(boxes, one => Assert.True(Opens(world, one.Person, one.Box)));
        }
    }

    [Fact]
    public async Task A_member_that_has_not_heard_of_a_new_key_stores_nothing_under_the_old_one()
    {
        var database = await NewDatabaseAsync();
        await using var kisumu = await PostedWorld.JoinAsync(database, _nodeKey);
        await using var busia = await PostedWorld.JoinAsync(database, _nodeKey);
        await busia.InviteAsync("first");
        Assert.Equal("dk-1", busia.Persons.Ring.NewestOf(Coop));
        await new DataKeys(kisumu.Store, kisumu.Keys, kisumu.Persons, Composition.Features).RotateAsync(Coop);
        Assert.Equal("dk-1", busia.Persons.Ring.NewestOf(Coop));
        var invited = await busia.InviteAsync("second", "+254700000002");
        Assert.Equal("dk-2", busia.Persons.Ring.NewestOf(Coop));
        Assert.Equal(invited.User, await kisumu.Users.FindAsync(invited.User.Id));
    }

    [Fact]
    public async Task What_was_sealed_before_a_unit_of_work_is_not_stored_under_a_key_that_was_replaced()
    {
        var database = await NewDatabaseAsync();
        await using var kisumu = await PostedWorld.JoinAsync(database, _nodeKey);
        await using var busia = await PostedWorld.JoinAsync(database, _nodeKey);
        var phone = Contact.Phone("+254700000009")!;
        var early = busia.Users.Row("early", UserType.Borrower, Coop, "Early", phone, "en", UserStatus.Invited);
        await new DataKeys(kisumu.Store, kisumu.Keys, kisumu.Persons, Composition.Features).RotateAsync(Coop);
        await Assert.ThrowsAsync<DbUpdateConcurrencyException>(() =>
            busia.Store.DoAsync(db => Task.FromResult(db.Users.Add(early).Entity)));
        Assert.Null(await kisumu.Users.FindAsync(new ActorId("early")));
    }

    [Fact]
    public async Task A_destroyed_key_opens_nowhere_and_is_not_left_in_the_file_of_the_table()
    {
        var database = await NewDatabaseAsync();
        await using var kisumu = await PostedWorld.JoinAsync(database, _nodeKey);
        await using var busia = await PostedWorld.JoinAsync(database, _nodeKey);
        SealedBox box;
        using (var key = kisumu.Persons.Add(Coop, Amina)) box = key.Seal("place", "secret"u8);
        Assert.True(Opens(busia, Amina, box));
        Assert.True(await HasInFileAsync(database, box.KeyId));
        busia.Persons.Destroy(Coop, Amina, box.KeyId);
        busia.Persons.Destroy(Coop, Amina, box.KeyId);
        Assert.Null(kisumu.Persons.Find(Coop, Amina, box.KeyId));
        Assert.True(await HasInFileAsync(database, box.KeyId));
        var custody = new CustodyRows(new PostgresDatabase(database));
        await using (var reader = new NpgsqlConnection(database))
        {
            await reader.OpenAsync(TestContext.Current.CancellationToken);
            // As a backup does, which began before.
            await using var reading = await reader.BeginTransactionAsync(
                IsolationLevel.RepeatableRead, TestContext.Current.CancellationToken);
            await using var look = new NpgsqlCommand("SELECT count(*) FROM growr_key", reader);
            await look.ExecuteScalarAsync(TestContext.Current.CancellationToken);
            kisumu.Persons.Add(Coop, new ActorId("baraka")).Dispose();
            busia.Persons.Destroy(Coop, Amina, "none");
            Assert.False(custody.Clean());
        }
        // Others on the same server may be in the middle of something that is older.
        await Wait.UntilAsync(() => custody.Clean());
        Assert.False(await HasInFileAsync(database, box.KeyId));
        Assert.True(custody.Clean());
    }

    private async Task<string> NewDatabaseAsync()
    {
        var database = await server.NewDatabaseAsync();
        await using var connection = new NpgsqlConnection(database);
        await connection.OpenAsync();
        CustodyRows.MakeTable(connection, []);
        SharedTables.MakeSealingTable(connection);
        return database;
    }

    private static bool Opens(PostedWorld world, ActorId person, SealedBox box)
    {
        using var key = world.Persons.Find(Coop, person, box.KeyId);
        return key is not null && key.TryOpen("place", box, out _);
    }

    /// <summary>Whether the bytes of the table, with what PostgreSQL has left in it, contain a text.</summary>
    private static async Task<bool> HasInFileAsync(string database, string text)
    {
        await using var connection = new NpgsqlConnection(database);
        await connection.OpenAsync();
        await using (var flush = new NpgsqlCommand("CHECKPOINT", connection)) await flush.ExecuteNonQueryAsync();
        await using var read = new NpgsqlCommand(
            "SELECT pg_read_binary_file(pg_relation_filepath('growr_key'))", connection);
        return ((byte[])(await read.ExecuteScalarAsync())!).AsSpan().IndexOf(Encoding.UTF8.GetBytes(text)) >= 0;
    }
}
