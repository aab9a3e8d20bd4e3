using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Backups.Archives;
using Growr.Host.Books;
using Growr.Host.Tests.Backup;
using Growr.Host.Tests.Support;
using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Databases;

public sealed class JournalHoleTests(ToldFolder told)
{
    [Fact]
    public async Task An_organization_with_a_hole_is_refused_until_the_operator_accepts_the_damage()
    {
        using var folder = told.Copy();
        using var journal = new SqliteDatabase(Path.Combine(folder.Path, "journal.db"), DatabaseOptions.Unpooled);
        var entity = (string)journal.Use(connection => connection.Scalar(LongHistory))!;
        journal.Change(connection => connection.Run(
            "DELETE FROM journal WHERE persistence_id = @p1 AND sequence_number = 2", entity));
        var tenant = EntityId.Parse(entity).Tenant;
        var finding = $"Events are missing from a history: {entity}.";
        var log = new TestLog();
        var settings = new NodeSettings { DataFolder = folder.Path, Log = log };

        await using (var node = await OwnNode.StartAsync(settings))
        {
            await Wait.UntilAsync(() => log.Errors.Contains($"stopped. {finding} Restore", StringComparison.Ordinal));
            Assert.False(node.Serves(tenant));
            var refused = Assert.IsType<Replies.Refused>(await OpenDaysAsync(node, tenant));
            Assert.Equal(Codes.OrgStopped, refused.Refusal.Code);
            Assert.IsNotType<Replies.Refused>(await OpenDaysAsync(node, new TenantId("another")));
            NodeKeys.AcceptDamage(node.PersonKeys.Custody, finding);
        }
        await using var accepted = await OwnNode.StartAsync(settings);
        Assert.True(accepted.Holes.IsAccepted(EntityId.Parse(entity)));
        await accepted.Holes.RunNowAsync(new WholeNode());
        Assert.True(accepted.Serves(tenant));
    }

    [Fact, Slow]
    public async Task After_a_restore_that_accepts_a_hole_the_lists_and_the_new_books_go_on()
    {
        using TestFolder damaged = told.Copy(), restored = new();
        ArchiveTests.Sql(damaged, "journal.db", LoseSignature);
        TestBackup.Of(damaged.Path).Restore(restored.Path, acceptsDamage: true);
        var settings = new NodeSettings { DataFolder = restored.Path, Log = new TestLog() };

        await using (var node = await OwnNode.StartAsync(settings))
            await node.BooksOf(node.Organizations.Single().Id).ListedAsync();

        // The books that were signed with the lost event cannot be written again.
        var accepted = await InProcess.RunAsync("book", "accept-loss", "Ahero Growers", "--data", restored.Path);
        Assert.Empty(accepted.Errors);
        await using (var again = await OwnNode.StartAsync(settings))
        {
            var books = again.BooksOf(again.Organizations.Single().Id);
            await books.ListedAsync();
            Assert.Empty(books.OutOfService);
            Assert.All(books.Handles, book => Assert.NotEqual(0UL, book.Core.Head.LengthBlocks));
        }
        Assert.Empty(TestBackup.Of(restored.Path).Note.Damage);

        // Backups still compare the new books with the events.
        ArchiveTests.Sql(restored, "journal.db", """
            UPDATE journal SET message = CAST(replace(CAST(message AS TEXT), '"2026-', '"2027-') AS BLOB)
            WHERE manifest = 'loans.signed'
            """);
        Assert.Contains("do not give the book", TestBackup.Of(restored.Path).Note.Damage[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_recovery_from_a_witness_reads_the_events_behind_a_hole()
    {
        using var folder = told.Copy();
        var owner = new BookOwner(folder.Path);
        using var keys = owner.OpenKeys();
        var tenant = owner.Organizations(keys).Single().Id;
        var whole = await CountAsync();

        ArchiveTests.Sql(folder, "journal.db", LoseSignature);

        Assert.Equal(whole - 1, await CountAsync());

        async Task<int> CountAsync()
        {
            await using var journal = new StoredJournal(owner, keys, database: null);
            return journal.EntriesOf(tenant).Count();
        }
    }

    [Fact]
    public async Task A_command_that_meets_a_hole_before_the_search_does_stops_the_organization()
    {
        using var folder = told.Copy();
        await using var node = await OwnNode.StartAsync(new() { DataFolder = folder.Path, Log = new TestLog() });
        await node.Holes.RunNowAsync(new WholeNode());
        var entity = (string)node.Folder.Journal.Use(connection => connection.Scalar(FirstPayment))!;
        node.Folder.Journal.Change(connection => connection.Run(
            "DELETE FROM journal WHERE persistence_id = @p1 AND sequence_number = 1", entity));
        var command = new PaymentCommands.HandToRail(EntityId.Parse(entity), new("late"), ActorId.System);

        var first = Assert.IsType<Replies.Refused>(await node.Entities.Send(command));
        var again = Assert.IsType<Replies.Refused>(await node.Entities.Send(command));

        Assert.Equal((true, Codes.OrgStopped), (first.Refusal.Retryable, again.Refusal.Code));
        Assert.StartsWith($"Events are missing from a history: {entity}. Restore",
            node.WhyStopped(command.EntityId.Tenant), StringComparison.Ordinal);
    }

    private static Task<CommandReply> OpenDaysAsync(GrowrNode node, TenantId tenant) => node.Entities.Send(
        new BusinessDayCommands.OpenDays(BusinessDay.IdOf(tenant), new("open"), ActorId.System, new(2026, 1, 12)));

    private const string LoseSignature =
        "DELETE FROM journal WHERE ordering = (SELECT min(ordering) FROM journal WHERE manifest = 'loans.signed')";

    private const string FirstPayment = "SELECT persistence_id FROM journal WHERE sequence_number = 2 "
        + $"AND persistence_id LIKE '%/{EntityKinds.Payments}/%' ORDER BY ordering LIMIT 1";

    private const string LongHistory =
        "SELECT persistence_id FROM journal WHERE sequence_number = 3 AND persistence_id LIKE '%/loans/%' LIMIT 1";
}
