namespace Growr.Chaos.Tests.Cluster;

/// <summary>What happens to processes.</summary>
internal static class ProcessFaults
{
    public static async Task EndAsync(this Scene scene, string signal = "KILL")
    {
        await scene.Victim.EndAsync(signal);
        await scene.MeasureAsync();
    }

    /// <summary>The loan knows of its payout and the funds do not. No client asks until the payout is done.</summary>
    public static async Task KillInPayoutAsync(this Scene scene)
    {
        const string halfWay = """
            SELECT count(*) FROM journal loan WHERE manifest = 'loans.disbursed' AND NOT EXISTS (
                SELECT FROM journal WHERE manifest = 'payments.confirmed' AND persistence_id =
                    split_part(loan.persistence_id, '/', 1) || '/payments/'
                    || (convert_from(loan.message, 'UTF8')::json ->> 'paymentKey'))
            """;
        var database = scene.Cluster.Database;
        await using (var trap = new EventTrap(database))
        {
            await scene.AimAtAsync(await trap.CatchAsync(EventTrap.FundsDisbursed));
            scene.Load.Balancer.IsPaused = true;
            await scene.Victim.EndAsync();
            await trap.AbortAsync(scene.Victim.Machine.Address);
            Assert.NotEqual(0, await database.ValueAsync<long>(halfWay));
        }
        await Wait.UntilAsync("the payout goes on alone", async () => await database.ValueAsync<long>(halfWay) == 0);
        scene.Load.Balancer.IsPaused = false;
    }

    /// <summary>The member that makes a backup dies while it writes the archive.</summary>
    public static async Task KillInBackupAsync(this Scene scene)
    {
        var asked = TimeProvider.System.GetUtcNow().UtcDateTime;
        await scene.Load.Operator.ChangeAsync("backUpNow", "", selection: null);
        Member? writer = null;
        await Wait.UntilAsync("a member writes a backup", () => (writer = scene.Cluster.Members.FirstOrDefault(
            member => File.GetLastWriteTimeUtc(DraftOf(member)) > asked)) is not null);
        await writer!.EndAsync();
        if (!File.Exists(DraftOf(writer)))
            scene.Print($"  {writer.Name} had just finished its backup");
        await scene.AimAtAsync(writer.Machine.Address);

        static string DraftOf(Member member) => $"{member.Data}/backup.unfinished/archive";
    }

    public static async Task PauseAsync(this Scene scene)
    {
        await using var reader = scene.ReadFromVictim();
        await scene.Victim.SignalAsync("STOP");
        await scene.LastAsync(0.5, 2);
        await scene.Victim.SignalAsync("CONT");
        await scene.MeasureAsync();
    }

    public static Task FreezeAsync(this Scene scene) =>
        scene.ExcludeAsync(() => scene.Victim.SignalAsync("STOP"), () => scene.Victim.SignalAsync("CONT"));

    public static async Task FreezeInWriteAsync(this Scene scene)
    {
        await using (var trap = new EventTrap(scene.Cluster.Database))
        {
            await scene.AimAtAsync(await trap.CatchAsync(EventTrap.ProjectUpdated));
            await scene.Victim.SignalAsync("STOP");
        }
        await scene.FreezeAsync();
    }

    public static async Task RollAsync(this Scene scene)
    {
        foreach (var member in scene.Cluster.Members)
        {
            await member.EndAsync("TERM");
            await scene.Load.ServedAsync();
            await scene.RecoverAsync();
        }
    }

    /// <summary>A machine is lost for good. One with another name and an empty disk gets its address.</summary>
    public static async Task ReplaceAsync(this Scene scene)
    {
        await scene.EndAsync();
        await scene.Cluster.CommandAsync("leave", scene.Victim.Name);
        Directory.Delete(scene.Victim.Data, recursive: true);
        scene.Victim.Name = $"spare-{scene.Load.Recorder.Next()}";
    }

    public static async Task BreakClockAsync(this Scene scene)
    {
        var (victim, ends) = (scene.Victim, scene.Victim.OwnEnds.Count);
        victim.Clock!.Move(scene.Random.Next(2) == 0 ? 90 : -90);
        await Wait.UntilAsync($"{victim.Name} ends, as its clock is wrong", () => victim.OwnEnds.Count > ends);
        victim.Clock.Move(0);
    }

    /// <summary>The clock jumps and jumps back, by less than the minute that members may be apart.</summary>
    public static async Task MoveClockAsync(this Scene scene)
    {
        var seconds = scene.Random.Next(20, 55) * (scene.Random.Next(2) == 0 ? 1 : -1);
        foreach (var offset in (int[])[seconds, 0])
        {
            scene.Victim.Clock!.Move(offset);
            await Wait.UntilAsync($"the clock of {scene.Victim.Name} is {offset} s off", async () =>
                (await scene.Load.Balancer.SendAsync(scene.Victim, "{ __typename }", null, Wait.Patience)).Date
                    is { } date && Math.Abs((date - TimeProvider.System.GetUtcNow()).TotalSeconds - offset) < 5);
            await scene.Load.ServedAsync();
        }
    }
}
