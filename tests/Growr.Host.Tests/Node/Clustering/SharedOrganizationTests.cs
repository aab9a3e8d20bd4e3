using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Npgsql;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>Two members, each with its own view of the organizations in one database.</summary>
[Requires(Need.PostgreSql)]
public sealed class SharedOrganizationTests(PostgresServer server)
{
    private static readonly DateTimeOffset Now = new(2026, 1, 12, 9, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task A_name_is_taken_once_also_when_two_members_add_it_at_the_same_moment()
    {
        var (kisumu, busia) = await TwoAsync();
        for (var i = 0; i < 20; i++)
        {
            var name = $"Ahero {i}";
            var taken = await Task.WhenAll(
                Task.Run(() => IsTaken(() => kisumu.Add(Named($"k{i}", name)))),
                Task.Run(() => IsTaken(() => busia.Add(Named($"b{i}", name))))
            );
            Assert.Single(taken, isTaken => isTaken);
        }
        kisumu.Refresh();
        busia.Refresh();
        Assert.Equal(20, kisumu.Read().Count);
        Assert.Equal(Ids(kisumu), Ids(busia));
    }

    [Fact]
    public async Task Changes_of_two_members_are_both_kept_and_refused_by_the_newest_state()
    {
        var (kisumu, busia) = await TwoAsync();
        kisumu.Add(Named("a", "Ahero"));
        kisumu.Add(Named("b", "Bomet"));
        Assert.Equal("Suspended", StatusOf(busia.Change(new TenantId("a"), Suspend("c1"), Now)));
        // It has not heard of it, and decides by what is there all the same.
        Assert.Equal(OrganizationStatus.Active, kisumu.Find(new TenantId("a"))!.Status);
        Assert.Equal(Codes.IllegalState, StatusOf(kisumu.Change(new TenantId("a"), Suspend("c2"), Now)));
        Assert.Equal(Codes.Duplicate, StatusOf(kisumu.Change(new TenantId("a"), Rename("Bomet", 2), Now)));
        Assert.Equal(Codes.NotFound, StatusOf(kisumu.Change(new TenantId("x"), Suspend("c3"), Now)));
        Assert.Equal("Suspended", StatusOf(kisumu.Change(new TenantId("a"), Rename("Awendo", 2), Now)));
        busia.Refresh();
        Assert.Equal(["Awendo", "Bomet"], busia.Read().Select(one => one.Name));
        Assert.Equal(["Awendo", "Bomet"], new OrganizationRows(_database).Read().Select(one => one.Name));
    }

    [Fact]
    public async Task An_organization_that_this_release_cannot_read_is_named()
    {
        var (kisumu, busia) = await TwoAsync();
        kisumu.Add(Named("a", "Ahero"));
        _database.Change(
            Locks.Organizations,
            connection =>
            {
                connection.Run("UPDATE growr_organization SET version = 9, content = '{\"motto\":1}'");
                return true;
            }
        );
        var told = Assert.Throws<UserError>(busia.Refresh);
        Assert.StartsWith("The organization a in the database cannot be read", told.Message, StringComparison.Ordinal);
        Assert.Contains("use that release for all members", told.Message, StringComparison.Ordinal);
    }

    private Database _database = null!;

    private async Task<(OrganizationRows Kisumu, OrganizationRows Busia)> TwoAsync()
    {
        var database = await server.NewDatabaseAsync();
        await using (var connection = new NpgsqlConnection(database))
        {
            await connection.OpenAsync();
            OrganizationRows.MakeTable(connection, []);
        }
        _database = new PostgresDatabase(database);
        return (new OrganizationRows(_database), new OrganizationRows(new PostgresDatabase(database)));
    }

    private static bool IsTaken(Action add)
    {
        try
        {
            add();
            return false;
        }
        catch (UserError taken)
        {
            Assert.StartsWith("This node already has an organization", taken.Message, StringComparison.Ordinal);
            return true;
        }
    }

    private static string StatusOf(Answer<Organization> answer) =>
        answer switch
        {
            Answer<Organization>.Granted granted => granted.Value.Status.ToString(),
            Answer<Organization>.Refused refused => refused.Refusal.Code,
            _ => "",
        };

    private static IEnumerable<TenantId> Ids(OrganizationList list) => list.Read().Select(one => one.Id);

    private static OrganizationChange Suspend(string command) =>
        new OrganizationChange.Suspend("A test") { Command = new CommandId(command) };

    private static OrganizationChange Rename(string name, long version) =>
        new OrganizationChange.Update
        {
            Command = new CommandId($"to-{name}"),
            ExpectedVersion = version,
            Name = name,
        };

    internal static Organization Named(string id, string name) =>
        new()
        {
            Id = new TenantId(id),
            Name = name,
            LegalName = name,
            Kind = OrganizationKind.Cooperative,
            Country = "KE",
            TimeZone = "Africa/Nairobi",
            Locale = "en",
            Currency = Currency.Parse("KES"),
        };
}
