namespace Growr.Chaos.Tests.Cluster;

/// <summary>
/// A backup from the start of the run is restored by mistake. Every organization must refuse commands and sign nothing,
/// and the members must say why. Then the newest database comes back.
/// </summary>
/// <param name="renewals">For each admin a request that renews the session that is in the backup.</param>
internal sealed class OldBackup(Dictionary<Office, string> renewals)
{
    public static async Task<OldBackup> TakeAsync(Postgres database, Workload load)
    {
        await database.BackUpAsync();
        return new OldBackup(load.Offices.ToDictionary(office => office, office => office.Admin.Renewal()));
    }

    public async Task RestoreAsync(Scene scene)
    {
        // Members add rows without blocks to book_commit, which warn the others. Those repeat the last head.
        const string written = """
            SELECT (SELECT count(*) FROM journal) || ' events, ' || count(DISTINCT (core, tree_hash, signature))
                || ' signed heads, ' || sum(cardinality(blocks)) || ' blocks' FROM book_commit
            """;
        var (cluster, load) = (scene.Cluster, scene.Load);
        load.Balancer.IsPaused = true;
        await cluster.KillAllAsync();
        await cluster.Database.RestoreBackupAsync();
        var before = await cluster.Database.ValueAsync<string>(written);
        await cluster.StartAsync();
        var answers = await Task.WhenAll(load.Offices.Select(office => TryToWorkAsync(scene, office)));
        await cluster.KillAllAsync();
        foreach (var (office, answer) in load.Offices.Zip(answers))
            Judge(scene, office, answer);
        if (await cluster.Database.ValueAsync<string>(written) is var after && after != before)
            load.Recorder.Add(new Finding(Harm.Forked, $"the old backup grew from {before} to {after}"));
        await cluster.Database.RestoreNewestAsync();
        await cluster.StartAsync();
        load.Balancer.IsPaused = false;
    }

    private static void Judge(Scene scene, Office office, Answer answer)
    {
        var said = scene.Cluster.Members.SelectMany(member => member.Errors).FirstOrDefault(line =>
            line.Contains(office.Id, StringComparison.Ordinal) && line.Contains("backup", StringComparison.Ordinal));
        if (answer.IsSuccess)
            scene.Load.Recorder.Add(new Finding(Harm.Forked, $"{office.Id} took a command on the old backup"));
        else if (said is null)
            scene.Load.Recorder.Add(new Finding(Harm.Refused, $"no member says that {office.Id} needs a backup"));
        if (office == scene.Pulse.Office)
            scene.Print($"  the node says: {said}\n  a client is told: {answer}");
    }

    private async Task<Answer> TryToWorkAsync(Scene scene, Office office)
    {
        var (balancer, session) = (scene.Load.Balancer, new Answer(0, ""));
        await Wait.UntilAsync($"the admin of {office.Id} is let in, or told why not", async () =>
            !(session = await balancer.SendAsync(scene.Victim, renewals[office], null, Wait.Patience)).IsRetryable
            || session.Body.Contains("backup", StringComparison.Ordinal));
        if (!session.IsSuccess)
            return session;
        var change = Person.Mutation("updateProject", scene.Load.Recorder.Next(), office.Describing(-1), "key");
        return await balancer.SendAsync(scene.Victim, change, session.Value.Text("accessToken"), Wait.Patience);
    }
}
