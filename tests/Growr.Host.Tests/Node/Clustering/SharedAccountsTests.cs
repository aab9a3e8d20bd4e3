using System.Security.Cryptography;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Host.Tests.Support;
using Growr.Node.Clustering;
using Growr.Node.Custody;
using Microsoft.EntityFrameworkCore;
using Npgsql;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>Two members and the accounts in one database.</summary>
[Requires(Need.PostgreSql)]
public sealed class SharedAccountsTests(PostgresServer server) : IAsyncLifetime
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);
    private readonly byte[] _nodeKey = RandomNumberGenerator.GetBytes(32);
    private string _database = "";
    private PostedWorld _kisumu = null!;
    private PostedWorld _busia = null!;

    public async ValueTask InitializeAsync()
    {
        _database = await server.NewDatabaseAsync();
        await using (var connection = new NpgsqlConnection(_database))
        {
            await connection.OpenAsync();
            CustodyRows.MakeTable(connection, []);
            SharedTables.MakeSealingTable(connection);
        }
        // At the same moment, on an empty database.
        var members = await Task.WhenAll(
            Task.Run(() => PostedWorld.JoinAsync(_database, _nodeKey)),
            Task.Run(() => PostedWorld.JoinAsync(_database, _nodeKey))
        );
        (_kisumu, _busia) = (members[0], members[1]);
    }

    public async ValueTask DisposeAsync()
    {
        await _kisumu.DisposeAsync();
        await _busia.DisposeAsync();
    }

    [Fact]
    public async Task A_letter_is_sent_by_one_member_only()
    {
        for (var i = 0; i < 20; i++)
            await _kisumu.InviteAsync($"i{i}", $"+2547000000{i:00}");
        await Task.WhenAll(DeliverAsync(_kisumu), DeliverAsync(_busia), DeliverAsync(_busia));
        Assert.Equal(20, _kisumu.Post.Sent.Count + _busia.Post.Sent.Count);
        Assert.Equal(20, _kisumu.Post.To.Concat(_busia.Post.To).Distinct().Count());

        static Task DeliverAsync(PostedWorld world) =>
            Task.Run(() => world.Outbox.DeliverDueAsync(Channel.Sms, default));
    }

    [Fact]
    public async Task A_member_that_starts_leaves_letters_alone_that_another_one_is_sending_or_will_try_again()
    {
        _kisumu.Post.Fault = () => new UndeliveredException("the gateway is away", isFinal: false);
        await _kisumu.InviteAsync("later");
        await _kisumu.Outbox.DeliverDueAsync(Channel.Sms, default);
        (_kisumu.Post.Fault, _kisumu.Post.Hangs) = (null, true);
        await _kisumu.InviteAsync("now", "+254700000002");
        await _kisumu.StartOutboxAsync();
        await Wait.UntilAsync(() => _kisumu.Post.Tries == 2);
        await _busia.StartOutboxAsync();
        Assert.NotNull(await _busia.Outbox.DeliverDueAsync(Channel.Sms, default));
        Assert.Equal(0, _busia.Post.Tries);
        // It was killed, so to speak.
        _busia.Clock.Now += Outbox.ClaimedFor;
        _busia.Outbox.Wake();
        await Wait.UntilAsync(() => _busia.Post.Sent.Count == 1);
        _busia.Clock.Now += RetryPlan.Pauses.After(1)!.Value;
        _busia.Outbox.Wake();
        await Wait.UntilAsync(() => _busia.Post.Sent.Count == 2);
    }

    [Fact]
    public async Task Two_members_write_one_chain_of_the_audit_log_and_none_is_told_of_a_fault()
    {
        var node = UserAccounts.NodeTenant;
        await using var kisumu = new AuditLog(_kisumu.Store, _kisumu.Keys, TimeProvider.System);
        await using var busia = new AuditLog(_busia.Store, _busia.Keys, TimeProvider.System);
        await Task.WhenAll(Enumerable.Range(0, 8).Select(i => Task.Run(async () =>
        {
            for (var j = 0; j < 50; j++)
            {
                var log = i % 2 == 0 ? kisumu : busia;
                await log.AppendAsync(node, new ActorId("someone"), $"act{i}", null, AuditLog.Done);
            }
        })));
        var read = await kisumu.ReadAsync(node, 0, 1000);
        Assert.Equal(400, read.Count);
        Assert.All(read, one => Assert.True(one.IsIntact));
    }

    [Fact]
    public async Task A_recovery_code_of_one_machine_is_good_once_at_every_member()
    {
        using var folder = new TestFolder();
        using var keys = KeyStore.Open(folder.Path, mayCreate: true);
        using var stranger = KeyStore.Ephemeral();
        var code = new RecoveryCode(folder.Path, _kisumu.Clock).Make(keys);
        var kisumu = new SharedRecoveryCode(keys, _kisumu.Store, _kisumu.Clock);
        var busia = new SharedRecoveryCode(keys, _busia.Store, _busia.Clock);
        Assert.True(kisumu.IsRight(code));
        Assert.False(new SharedRecoveryCode(stranger, _busia.Store, _busia.Clock).IsRight(code));
        foreach (var wrong in (string[])["", "123456", "_" + code[1..], code + "A", $"{code[..^2]}: "])
            Assert.False(kisumu.IsRight(wrong));
        Assert.Single(await Task.WhenAll(kisumu.TakeAsync(code), busia.TakeAsync(code)), isTaken => isTaken);
        Assert.False(await busia.TakeAsync(code));
        var late = new RecoveryCode(folder.Path, _kisumu.Clock).Make(keys);
        _busia.Clock.Now += RecoveryCode.Lifetime;
        Assert.False(await busia.TakeAsync(late));
        Assert.True(await kisumu.TakeAsync(late));
    }

    [Fact]
    public async Task A_member_that_freezes_in_the_middle_of_a_change_does_not_keep_others_from_the_same_row()
    {
        var user = (await _kisumu.InviteAsync("first")).User;
        var (isChanging, thaws) = (new TaskCompletionSource(), new TaskCompletionSource());
        var frozen = _kisumu.Store.ChangeAsync(async db =>
        {
            await TouchAsync(db);
            isChanging.TrySetResult();
            await thaws.Task;
        });
        await isChanging.Task.WaitAsync(Patience);
        await _busia.Store.ChangeAsync(TouchAsync).WaitAsync(TimeSpan.FromSeconds(20));
        thaws.SetResult();
        await Assert.ThrowsAsync<StorageException>(() => frozen.WaitAsync(Patience));

        Task TouchAsync(AccountsDb db) =>
            db.Users.Where(row => row.Id == user.Id.Value)
                .ExecuteUpdateAsync(row => row.SetProperty(one => one.Locale, "sw"));
    }

    [Fact]
    public void The_first_operator_can_use_the_setup_code_of_any_member()
    {
        using var keys = KeyStore.Ephemeral();
        Assert.True(new SetupCode(keys).IsRight(new SetupCode(keys).Reveal()));
        Assert.False(new SetupCode().IsRight(new SetupCode(keys).Reveal()));
    }
}
