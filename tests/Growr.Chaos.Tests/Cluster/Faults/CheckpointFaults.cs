namespace Growr.Chaos.Tests.Cluster;

internal static class CheckpointFaults
{
    /// <summary>
    /// Every page of every checkpoint is lost or changed, and the heads stay whole. Then a home is killed, so that the
    /// next one goes on from such a checkpoint. The other homes find it out while they work.
    /// </summary>
    public static async Task DamageCheckpointsAsync(this Scene scene)
    {
        var database = scene.Cluster.Database;
        await Wait.UntilAsync("the organization has a checkpoint", async () =>
            await database.ValueAsync<bool>("SELECT to_regclass('checkpoint_page') IS NOT NULL")
            && await database.ValueAsync<bool>(
                $"SELECT EXISTS (SELECT FROM checkpoint_page WHERE tenant = '{scene.Pulse.Office.Id}')"));
        var owners = await database.RowsAsync("""
            WITH free AS (SELECT ctid AS place FROM checkpoint_page FOR UPDATE SKIP LOCKED),
            lost AS (DELETE FROM checkpoint_page USING free WHERE ctid = place AND page % 2 = 0 RETURNING owner),
            changed AS (UPDATE checkpoint_page SET data = set_byte(data, 3, get_byte(data, 3) # 1)
                FROM free WHERE ctid = place AND page % 2 = 1 RETURNING owner)
            SELECT count(*) || ' of ' || split_part(owner, '/', 1)
            FROM (TABLE lost UNION ALL TABLE changed) pages GROUP BY split_part(owner, '/', 1)
            """, row => row.GetString(0));
        scene.Print($"Damaged pages of checkpoints: {string.Join(", ", owners)}");
        await scene.EndAsync();
    }
}
