using Npgsql;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>Holds a member at one point of going back, until the trap's server ends.</summary>
/// <param name="Point">What the member is doing there.</param>
/// <param name="Stage">What the organization's row says meanwhile.</param>
/// <param name="IsKept">Whether the state from before is kept by then.</param>
/// <param name="Lock">The statement that sets the trap.</param>
internal sealed record StageTrap(string Point, string Stage, bool IsKept, string Lock)
{
    /// <summary>A cluster replaces the data in one transaction, so no row ever says STORING.</summary>
    public static readonly StageTrap[] All =
    [
        new("closing the books", "STOPPING", IsKept: false, Before("KEEPING")),
        // Only the kept copy reads this table, and only the check of the backup reads the next one.
        new("keeping the state", "KEEPING", IsKept: false, "LOCK TABLE public_contacts"),
        new("checking the backup", "KEEPING", IsKept: true, "LOCK TABLE investors_books"),
        new("storing", "KEEPING", IsKept: true, Before("subjects")),
        new("opening", "OPENING", IsKept: true, Before("DONE")),
    ];

    /// <summary>The rows of <c>subjects</c> are stored after the events have been replaced.</summary>
    public static Task InstallAsync(Postgres database, string organization) => database.ValueAsync<object>($$"""
        CREATE FUNCTION before_stage() RETURNS trigger LANGUAGE plpgsql AS $f$ BEGIN
            PERFORM pg_advisory_xact_lock_shared(98, hashtext(NEW.content::jsonb #>> '{goingBack,stage}'));
            RETURN NEW; END $f$;
        CREATE TRIGGER trap BEFORE UPDATE ON growr_organization FOR EACH ROW EXECUTE FUNCTION before_stage();
        CREATE FUNCTION before_row() RETURNS trigger LANGUAGE plpgsql
            AS $f$ BEGIN PERFORM pg_advisory_xact_lock_shared(98, hashtext('subjects')); RETURN NEW; END $f$;
        CREATE TRIGGER trap BEFORE INSERT ON subjects FOR EACH ROW
            WHEN (NEW."TenantId" = '{{organization}}') EXECUTE FUNCTION before_row()
        """);

    /// <returns>The session that holds the trap.</returns>
    public async Task<NpgsqlConnection> SetAsync(Postgres database)
    {
        var holder = new NpgsqlConnection($"{database.Local};Pooling=false;Application Name=trap");
        await holder.OpenAsync();
        await using var hold = new NpgsqlCommand($"BEGIN; {Lock}", holder);
        await hold.ExecuteNonQueryAsync();
        return holder;
    }

    public Task CaughtAsync(Postgres database) => Wait.UntilAsync($"a member is {Point}", () =>
        database.ValueAsync<bool>("""
            SELECT EXISTS (SELECT FROM pg_stat_activity member, pg_stat_activity trap
                WHERE trap.application_name = 'trap' AND trap.pid = ANY(pg_blocking_pids(member.pid))
                    AND member.client_addr IS NOT NULL)
            """));

    private static string Before(string what) => $"SELECT pg_advisory_xact_lock(98, hashtext('{what}'))";
}
