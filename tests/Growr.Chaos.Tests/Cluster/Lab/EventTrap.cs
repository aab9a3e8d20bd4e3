using Npgsql;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>Holds a member inside the transaction that stores one kind of event, so that a fault hits there.</summary>
internal sealed class EventTrap(Postgres database) : IAsyncDisposable
{
    public const string ProjectUpdated = "projects.updated";
    public const string FundsDisbursed = "funding.funds-disbursed";

    private readonly NpgsqlConnection _holder = new($"{database.Local};Pooling=false");

    public static Task InstallAsync(Postgres database) => database.ValueAsync<object>($"""
        CREATE FUNCTION trap() RETURNS trigger LANGUAGE plpgsql
            AS 'BEGIN PERFORM pg_advisory_xact_lock_shared(99, hashtext(NEW.manifest)); RETURN NEW; END';
        CREATE TRIGGER trap BEFORE INSERT ON journal FOR EACH ROW
            WHEN (NEW.manifest IN ('{ProjectUpdated}', '{FundsDisbursed}')) EXECUTE FUNCTION trap()
        """);

    /// <returns>The address of the first member that is caught. It is held until the trap is disposed.</returns>
    public async Task<string> CatchAsync(string manifest)
    {
        await _holder.OpenAsync();
        await using var hold = new NpgsqlCommand($"SELECT pg_advisory_lock(99, hashtext('{manifest}'))", _holder);
        await hold.ExecuteNonQueryAsync();
        string? address = null;
        await Wait.UntilAsync($"a member stores {manifest}", async () =>
            (address = await database.ValueAsync<string>($"SELECT host(client_addr) {Caught}")) is not null);
        return address!;
    }

    /// <summary>Rolls back what a member was caught with, even if it has already sent its commit.</summary>
    public Task AbortAsync(string address) =>
        database.ValueAsync<bool>($"SELECT pg_terminate_backend(pid) {Caught} AND client_addr = '{address}'");

    public ValueTask DisposeAsync() => _holder.DisposeAsync();

    private const string Caught =
        "FROM pg_locks JOIN pg_stat_activity USING (pid) WHERE locktype = 'advisory' AND classid = 99 AND NOT granted";
}
