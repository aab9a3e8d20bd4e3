using Growr.Host.Tests.Support;

[assembly: AssemblyFixture(typeof(PostgresServer))]

namespace Growr.Host.Tests.Web.Api;

/// <summary>The same node, with its events and accounts in a PostgreSQL.</summary>
public sealed class PostgreSqlApiNode(PostgresServer server) : ApiNode
{
    private protected override async Task<string?> DatabaseAsync() => await server.NewDatabaseAsync();
}

/// <summary>Classes of tests that share one, which is started for them alone.</summary>
[CollectionDefinition, Requires(Need.PostgreSql)]
public sealed class PostgreSqlNodes : ICollectionFixture<PostgreSqlApiNode>;
