using System.Text.Json;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>The backups that the cluster makes by itself, as an operator sets them up and checks them.</summary>
internal sealed class Backups(ClusterUnderTest cluster, Person @operator, Schedule schedule)
{
    private string KeyFile => $"{cluster.Room.Folder}/recovery.key";

    /// <summary>The first backup was made before any loan, so this asks for another.</summary>
    public async Task BeginAsync()
    {
        await Shell.ScriptAsync("""umask 077; echo "$2" >"$1" """, KeyFile, @operator.RecoveryKey);
        await @operator.ChangeAsync("backUpNow", "", selection: null);
    }

    /// <summary>Asks for a backup, and waits until one more is finished.</summary>
    public async Task MakeOneAsync()
    {
        var earlier = Finished(cluster.BackupFolder);
        await @operator.ChangeAsync("backUpNow", "", selection: null);
        await FinishedBeyondAsync(earlier);
    }

    /// <summary>A restored cluster that has found a newer backup holds payouts until its operator decides.</summary>
    public async Task GiveUpNewerAsync()
    {
        var status = await @operator.AskAsync("{ backups { alerts { id kind } } }");
        var alert = Assert.Single(status.All("alerts"), one => one.Text("kind") == "NEWER_BACKUP");
        var isResolved = await @operator.ChangeAsync(
            "resolveBackupAlert", $"id: \"{alert.Text("id")}\"", selection: null);
        Assert.True(isResolved.GetBoolean());
    }

    /// <summary>Verifies whatever <c>growr backup list</c> counts as a backup; in a short run, the newest.</summary>
    public async Task<List<Backup>> ReadAsync()
    {
        var (place, copy) = (cluster.BackupFolder, $"{cluster.BackupFolder}.copy");
        // Faults can break one backup after another, so a long run needs a new one once they have ended.
        await FinishedBeyondAsync(schedule.IsShort ? [] : Finished(place));
        // The cluster goes on, and thins its backups out. Files may go away while they are linked.
        await Shell.ScriptAsync("""cp -al "$1" "$2" || [ -d "$2" ]""", place, copy);
        var backups = new List<Backup>();
        var listed = (await GrowrAsync("list", copy)).All("backups");
        foreach (var backup in schedule.IsShort ? listed.Take(1) : listed)
            backups.Add(await VerifyAsync(copy, backup.Text("name")));
        return backups;
    }

    private Task FinishedBeyondAsync(string[] earlier) =>
        Wait.UntilAsync("a backup is finished", () => Finished(cluster.BackupFolder).Except(earlier).Any());

    private static string[] Finished(string place) => Directory.GetFiles(place, "*.keys.age");

    private async Task<Backup> VerifyAsync(string folder, string name)
    {
        try
        {
            var verified = await GrowrAsync("verify", $"{folder}/{name}", "--recovery-key-file", KeyFile);
            return new(name, verified.Number("events"));
        }
        catch (InvalidOperationException refusal)
        {
            return new(name, 0, refusal.Message);
        }
    }

    private static async Task<JsonElement> GrowrAsync(params string[] arguments) =>
        JsonElement.Parse(await Shell.RunAsync([Shell.Growr, "backup", .. arguments, "--json"]));
}
