using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Host.Run;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Host.Tests.Support;
using Growr.Node.Custody;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Accounts;

public sealed class AuditLogTests
{
    private static readonly TenantId Coop = new("coop");

    [Fact]
    public async Task Many_at_once_are_one_chain_that_goes_on_after_a_restart()
    {
        using var folder = new TestFolder();
        using var keys = KeyStore.Open(folder.Path, mayCreate: true);
        using var store = await TestStore.OpenAsync(folder.Path);
        for (var start = 0; start < 2; start++)
        {
            await using var log = new AuditLog(store, new AccountKeys(keys, new KeyRing(keys, Path.Combine(folder.Path, "keyring.json"))), TimeProvider.System);
            await Task.WhenAll(Enumerable.Range(0, 40).Select(i => log.AppendAsync(i % 4 == 0 ? new TenantId("guild") : Coop, new ActorId("someone"), $"act{i}", null, AuditLog.Done)));
            Assert.Equal((30 * (start + 1), true), (await log.ReadAsync(Coop, 0, 100) is var read ? read.Count : 0, read.TrueForAll(one => one.IsIntact)));
        }
    }

    [Fact]
    public async Task Who_is_refused_again_and_again_fills_no_disk_and_how_often_is_said()
    {
        using var folder = new TestFolder();
        using var keys = KeyStore.Open(folder.Path, mayCreate: true);
        using var store = await TestStore.OpenAsync(folder.Path);
        var clock = new SetClock();
        await using var log = new AuditLog(store, new AccountKeys(keys, new KeyRing(keys, Path.Combine(folder.Path, "keyring.json"))), clock);
        for (var i = 0; i < 200; i++) await log.RefuseAsync(Coop, new ActorId("one"), "act", Codes.Forbidden);
        await log.RefuseAsync(Coop, new ActorId("other"), "act", Codes.Forbidden);
        clock.Now += TimeSpan.FromMinutes(1);
        await log.RefuseAsync(Coop, new ActorId("one"), "act", Codes.Forbidden);
        var read = await log.ReadAsync(Coop, 0, 100);
        Assert.All(read, one => Assert.True(one.IsIntact));
        Assert.Equal([.. Enumerable.Repeat<string?>(null, AuditLog.RefusedMax), "REFUSALS_64", "REFUSALS_128", null, null], read.Select(one => one.Row.Reason));
    }

    [Fact]
    public async Task A_fault_of_any_kind_is_told_to_who_waits_and_the_log_goes_on()
    {
        using var folder = new TestFolder();
        using var keys = KeyStore.Open(folder.Path, mayCreate: true);
        (await TestStore.OpenAsync(folder.Path)).Dispose();
        var faults = new Faults(Path.Combine(folder.Path, "accounts.db"));
        using var store = new AccountsStore(faults, AccountsDb.Sqlite(Composition.Features, faults.ConnectionString));
        await using var log = new AuditLog(store, new AccountKeys(keys, new KeyRing(keys, Path.Combine(folder.Path, "keyring.json"))), TimeProvider.System);
        foreach (var fault in (Exception[])[new TimeoutException(), new IOException(), new OperationCanceledException(), new FormatException()])
        {
            faults.Next = fault;
            var told = await Assert.ThrowsAnyAsync<Exception>(() => log.AppendAsync(Coop, new ActorId("someone"), "act", null, AuditLog.Done).WaitAsync(TimeSpan.FromSeconds(30)));
            Assert.Equal(fault.GetType(), told.GetType());
        }
        await log.AppendAsync(Coop, new ActorId("someone"), "act", null, AuditLog.Done).WaitAsync(TimeSpan.FromSeconds(30));
        Assert.Single(await log.ReadAsync(Coop, 0, 10));
    }

    private sealed class Faults(string path) : SqliteDatabase(path)
    {
        public Exception? Next { get; set; }

        public override Task WriteAsync(IEnumerable<Sql> statements)
        {
            var fault = Next;
            Next = null;
            return fault is null ? base.WriteAsync(statements) : throw fault;
        }
    }

    [Theory]
    [InlineData("UPDATE audit SET Outcome = 'DONE' WHERE Seq = 2", 2)]
    [InlineData("UPDATE audit SET At = At + 1 WHERE Seq = 1", 1)]
    [InlineData("DELETE FROM audit WHERE Seq = 2", 3)]
    [InlineData("DELETE FROM audit WHERE Seq = 1", 2)]
    [InlineData("UPDATE audit SET TenantId = 'guild'", 1)]
    public async Task History_that_was_changed_shows_where(string change, long at)
    {
        using var folder = new TestFolder();
        using var keys = KeyStore.Open(folder.Path, mayCreate: true);
        using var store = await TestStore.OpenAsync(folder.Path);
        await using var log = new AuditLog(store, new AccountKeys(keys, new KeyRing(keys, Path.Combine(folder.Path, "keyring.json"))), TimeProvider.System);
        foreach (var outcome in (string[])[AuditLog.Done, Codes.Forbidden, AuditLog.Done]) await log.AppendAsync(Coop, new ActorId("someone"), "blockUser", "u1", outcome);
        await using (var db = store.Db()) await db.Database.ExecuteSqlRawAsync(change);
        var read = await log.ReadAsync(change.Contains("guild", StringComparison.Ordinal) ? new TenantId("guild") : Coop, 0, 10);
        Assert.Equal(at, read.First(one => !one.IsIntact).Row.Seq);
    }
}
