using Growr.Actors.Common;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>Members on machines of their own, with mutual TLS and a pair of PostgreSQL servers.</summary>
/// <remarks>In a room with one machine, the process is in no cluster.</remarks>
internal sealed class ClusterUnderTest : IAsyncDisposable
{
    public const string Network = "chaos";

    public ClusterUnderTest(MachineRoom room, string logs, bool movesClocks, string publicUrl)
    {
        (Room, Database) = (room, new Postgres(room, logs));
        Members = [.. room.Machines.Select((machine, index) => new Member(
            Names[index],
            machine,
            [.. OptionsOf(Names[index]), "--public-url", publicUrl, "--network-address", RemoteFund.AddressOf(index)],
            movesClocks ? new MovableClock($"{room.Folder}/{Names[index]}.clock") : null,
            new LogFile(logs, Names[index])) { Collector = room.Hub.Address, IsAlone = IsAlone })];
        NameDatabase(usesOneName: false);
    }

    public MachineRoom Room { get; }

    public Postgres Database { get; }

    public IReadOnlyList<Member> Members { get; }

    public string KeyFile => $"{Room.Folder}/shared.key";

    public string BackupFolder => $"{Room.Folder}/backups";

    /// <summary>How often the supervisors started a member that had ended by itself.</summary>
    public int Restarts => Members.Sum(member => member.OwnEnds.Count);

    public async Task CreateAsync()
    {
        Directory.CreateDirectory(BackupFolder);
        await Task.WhenAll(
            Database.CreateAsync(),
            Shell.ScriptAsync("""umask 077; head -c 32 /dev/urandom >"$1" """, KeyFile),
            Shell.RunAsync([Shell.Growr, "cluster", "certificates", .. Names, "--out", $"{Room.Folder}/tls"]));
        await StartAsync();
    }

    /// <summary>Starts all members that are down, at the same moment.</summary>
    public Task StartAsync()
    {
        foreach (var member in Members)
            member.Start();
        return Task.WhenAll(Members.Select(member => member.StartedAsync()));
    }

    /// <summary>
    /// Chooses the hosts that members get at their next start. Every second member has the two servers in reverse
    /// order, so that a server that fails is always the first host of some member.
    /// </summary>
    public void NameDatabase(bool usesOneName)
    {
        var hosts = usesOneName ? [OneName] : Room.DatabaseMachines.Select(machine => machine.Address).ToList();
        foreach (var member in Members)
        {
            member.Database = Database.ForMembers(hosts);
            hosts.Reverse();
        }
    }

    public Task PointNameAtPrimaryAsync() =>
        Task.WhenAll(Room.Machines.Select(machine => machine.RedirectAsync(OneName, Database.Primary.Machine)));

    /// <summary>Chooses the program that members run from their next start on.</summary>
    public void Install(string program)
    {
        foreach (var member in Members)
            member.Program = program;
    }

    public Task KillAllAsync() => Task.WhenAll(Members.Select(member => member.EndAsync()));

    /// <summary>Runs <c>growr cluster</c>.</summary>
    public Task<string> CommandAsync(params string[] arguments) =>
        Shell.RunAsync([Shell.Growr, "cluster", .. arguments, "--database", Database.Local]);

    public async Task<Member> HomeOfAsync(string organization)
    {
        var slot = EntityExtractor.ShardOf(new TenantId(organization));
        var name = await Database.ValueAsync<string>($"SELECT member FROM growr_home WHERE slot = {slot}");
        return Members.Single(member => member.Name == name);
    }

    public Task<decimal> TakeoversAsync() => Database.ValueAsync<decimal>("SELECT sum(epoch) FROM growr_home");

    public async ValueTask DisposeAsync()
    {
        await KillAllAsync();
        await Database.DisposeAsync();
    }

    private bool IsAlone => Room.Machines.Count == 1;

    private string[] OptionsOf(string name) =>
    [
        "--share-full-books", "--sms", SmsInbox.Url,
        "--ask-loopback", "--http-proxy", Room.Hub.Address, "--http-rate", "0",
        .. IsAlone ? [] : ClusterOptionsOf(name),
        "--network", Network, "--visit-every", "5", "--backup-to", BackupFolder, "--backup-every", "2m",
    ];

    private string[] ClusterOptionsOf(string name) =>
    [
        "--key-file", KeyFile,
        "--cluster-certificate", $"{Room.Folder}/tls/{name}.pem", "--cluster-key", $"{Room.Folder}/tls/{name}.key",
        "--cluster-authority", $"{Room.Folder}/tls/members-ca.pem",
    ];

    private const string OneName = "10.77.0.30";

    private static readonly string[] Names = ["kisumu", "busia", "siaya", "homa-bay", "kakamega"];
}
