using Growr.Actors.Common;
using Growr.Host.Tests.Support;
using Growr.Node.Clustering;

namespace Growr.Host.Tests.Node.Clustering;

public sealed class MissedNewsTests(PostgresServer server)
{
    [Fact, Requires(Need.PostgreSql)]
    public async Task An_event_that_is_committed_after_later_ones_is_found_once()
    {
        var database = new PostgresDatabase(await server.NewDatabaseAsync());
        var missed = new MissedNews(database, newest: 0, TimeProvider.System);
        Assert.Empty(missed.Look());
        Run("CREATE TABLE journal (ordering bigint, persistence_id varchar(255))");
        Run("INSERT INTO journal VALUES (2, 'bomet/trust/main'), (3, 'bomet/loans/one')");
        Assert.Equal([EntityId.Parse("bomet/trust/main")], missed.Look());
        Assert.Empty(missed.Look());
        Run("INSERT INTO journal VALUES (1, 'ahero/issuers/main')");
        Assert.Equal([EntityId.Parse("ahero/issuers/main")], missed.Look());
        Assert.Empty(missed.Look());

        void Run(string statement) => database.Change(connection => connection.Run(statement));
    }
}
