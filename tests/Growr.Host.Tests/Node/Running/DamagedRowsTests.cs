using System.Data.Common;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Features.Accounts;
using Growr.Features.Backups.Archives;
using Growr.Features.Core;
using Growr.Features.Integrations;
using Growr.Features.Newcomers;
using Growr.Features.Operating;
using Growr.Features.Registers;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Support;
using Growr.Node.Custody;
using Growr.Node.Hosting;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

/// <summary>The kinds of stored thing that <see cref="DamagedOrganizationTests"/> leaves out.</summary>
[Slow]
public sealed class DamagedRowsTests
{
    [Fact]
    public async Task With_documents_keys_of_people_lists_and_rows_damaged_in_turn_the_neighbour_works()
    {
        await using var office = new CopiedOffice();
        await office.InitializeAsync();
        var host = office.Host;
        var tenant = office.Lender.Tenant;
        var features = host.Node.Features;
        await office.Lender.DoAsync(
            new CreateWebhook($"{office.Mpesa.Url}/hook", [default(WebhookTopic)]),
            await office.Lender.AdminAsync(office.Lender.Operator));
        var members = new Queue<Member>();
        Action[] damages =
        [
            () => DamageFiles($"{NodeFolder.DocumentsName}/{tenant}"),
            () => DamageFiles($"{NodeFolder.CustodyName}/{PersonKeyFiles.FolderOf(tenant)}"),
            () => DamageRows(CheckpointTables.FileName, "BLOB", "x'7b'", tables =>
                CheckpointTables.TablesIn(tables).Select(table => (table, $"tenant = '{tenant}'"))),
            () => DamageRows("accounts.db", "BLOB", "x'7b'", Owned),
            () => DamageRows("accounts.db", "TEXT", "'{' || rowid", Owned),
        ];
        foreach (var _ in damages) members.Enqueue(await office.Neighbour.BorrowerAsync());

        foreach (var damage in damages)
        {
            await host.StopAsync();
            damage();
            await host.StartAsync();
            await host.Node.AdvanceAsync(TimeSpan.FromHours(1));
            await AssertWorksAsync(host.Find(office.Neighbour), members.Dequeue());
            Assert.DoesNotContain("Search", host.Log.Faults);
        }

        IEnumerable<(string, string)> Owned(DbConnection tables) => features.All<FeatureTable>()
            .Where(table => table.Owner.Condition is not null)
            .Select(table => (table.Name, table.ConditionFor(tenant)));

        void DamageFiles(string folder)
        {
            var files = Directory.GetFiles(host.Place.In(folder));
            Assert.NotEmpty(files);
            foreach (var file in files) File.WriteAllText(file, "{");
        }

        void DamageRows(
            string file, string type, string value, Func<DbConnection, IEnumerable<(string, string)>> tablesIn)
        {
            using var database = new SqliteDatabase(host.Place.In(file), DatabaseOptions.Unpooled);
            database.Change(tables =>
            {
                foreach (var (table, isOwn) in tablesIn(tables))
                    foreach (var column in tables.Rows(Columns, row => row.GetString(0), table, type))
                        tables.Run($"""UPDATE {table} SET "{column}" = {value} WHERE {isOwn} AND "{column}" NOTNULL""");
            });
        }
    }

    private static async Task AssertWorksAsync(Lender neighbour, Member member)
    {
        Assert.Null(await neighbour.Gate.Node.Readiness.FindSilentAsync());
        await neighbour.DoAsync(new LoginByPhone(member.Phone, Lender.Pin), Caller.Public);
        await neighbour.LendAsync(member);
        await neighbour.AskAsync(new ListMembers());
        await neighbour.AskAsync(new GetMarketSummary(), Caller.Public);
        await neighbour.AskAsync(new GetNodeStatus(), neighbour.Operator);
        await neighbour.AskAsync(new ListOrganizations(), neighbour.Operator);
        Assert.Equal(2, (await neighbour.AskAsync(new ListOrganizationActivity(), neighbour.Operator)).Edges.Count());
    }

    // Keys stay, so that each row still belongs to its organization.
    private const string Columns = """
        SELECT name FROM pragma_table_info(@p1)
        WHERE upper(type) = @p2 AND pk = 0 AND name NOT IN ('TenantId', 'UserId', 'SessionId')
        """;
}
