using System.Text.Json;
using Growr.Chaos.Tests.Cluster;
using Growr.Interop.Tests.Support;

namespace Growr.Chaos.Tests.Machines;

/// <summary>deploy/three-machines, handled as docs/operating/database.md describes.</summary>
internal sealed class Deployment(MachineRoom room, string publicUrl, string logs) : IAsyncDisposable
{
    public const string Primary = "leader";
    public const string SynchronousStandby = "sync_standby";
    public const string OtherStandby = "replica";
    public const string Patronictl = "patronictl -c /etc/patroni/config.yml";

    public IReadOnlyList<Server> Servers { get; } =
    [
        .. room.Machines.Select((machine, index) =>
            new Server($"node-{index + 1}", machine, new LogFile(logs, $"node-{index + 1}"))),
    ];

    /// <summary>The folder that <c>make-files</c> fills.</summary>
    public string Files => $"{room.Folder}/files";

    public string Authority => $"{Files}/secrets/machines-ca.pem";

    public async Task StartAsync()
    {
        await MakeFilesAsync();
        foreach (var server in Servers)
            await server.SwitchOnAsync(Installation(server, option: ""));
    }

    /// <summary>Gives a machine that is off an empty disk and new certificates, and starts it.</summary>
    public async Task ReplaceAsync(Server server)
    {
        await Shell.ScriptAsync("""rm -r "$1"/*""", server.Machine.Disk);
        await MakeFilesAsync();
        await server.SwitchOnAsync(Installation(server, "--replace"));
    }

    public async Task SwitchOverAsync()
    {
        var standby = await ServerAsync(SynchronousStandby);
        await standby.RunAsync($"{Patronictl} switchover --candidate {standby.Name} --force");
        await Wait.UntilAsync($"{standby.Name} is the primary", async () =>
            (await RolesAsync()).GetValueOrDefault(standby.Name) == Primary);
    }

    /// <summary>Throws the data of the other standby away, and copies the database again.</summary>
    public async Task CopyAgainAsync()
    {
        var standby = await ServerAsync(OtherStandby);
        var printed = await standby.RunAsync($"{Patronictl} reinit growr {standby.Name} --force --wait");
        Assert.Contains("Reinitialize is completed", printed, StringComparison.Ordinal);
    }

    public async Task<Server> ServerAsync(string role)
    {
        var roles = await RolesAsync();
        return Servers.Single(server => roles[server.Name] == role);
    }

    /// <summary>Waits until Patroni lists only the machines that are on, with a primary and its standbys.</summary>
    public Task SettledAsync()
    {
        string[] all = [Primary, SynchronousStandby, OtherStandby];
        var wanted = string.Join(' ', all.Take(Servers.Count(server => server.IsOn)).Order(StringComparer.Ordinal));
        return Wait.ForAsync(
            async () => string.Join(' ', (await RolesAsync()).Values.Order(StringComparer.Ordinal)),
            roles => roles == wanted,
            what: $"Patroni lists {wanted}");
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var server in Servers)
            await server.SwitchOffAsync();
    }

    private Task<string> MakeFilesAsync() => Shell.ScriptAsync(
        """PATH="$(dirname "$1"):$PATH"; shift; "$@" """,
        [
            Shell.Growr, $"{Repository.Root}/deploy/three-machines/make-files", Files,
            .. room.Machines.Select(machine => machine.Address),
        ]);

    // The operator's own settings. Later lines of the file win.
    private string Installation(Server server, string option) => $"""
        {Files}/{server.Name}/install-files {option}
        cat >>/etc/growr/growr.env <<END
        GROWR_PUBLIC_URL={publicUrl}
        GROWR_HTTP_PROXY={room.Hub.Address}
        GROWR_HTTP_RATE=0
        GROWR_BACKUP_TO=/mnt/backup/growr
        GROWR_SMS={SmsInbox.Url}
        GROWR_ASK_LOOPBACK=true
        GROWR_SHARE_FULL_BOOKS=true
        GROWR_JSON=true
        END
        """;

    /// <summary>Each machine's role, or its state while it is not at work. It is empty while Patroni starts.</summary>
    private async Task<Dictionary<string, string>> RolesAsync()
    {
        // Each question costs Patroni a TLS handshake, and callers repeat it.
        await Task.Delay(TimeSpan.FromSeconds(1));
        var asked = Servers.First(server => server.IsOn);
        var answer = await Shell.ScriptAsync(
            """cd "$1"; shift; "$@" --cacert machines-ca.pem --cert patroni.pem --key patroni.key || [ $? -lt 30 ]""",
            [
                $"{Files}/{asked.Name}", .. room.Hub.Enter, "curl", "-sf", "--noproxy", "*", "--max-time", "20",
                $"https://{asked.Machine.Address}:8008/cluster",
            ]);
        return answer is ""
            ? []
            : JsonElement.Parse(answer).All("members").ToDictionary(member => member.Text("name"), RoleOf);
    }

    private static string RoleOf(JsonElement member) =>
        member.Text("state") is "running" or "streaming" ? member.Text("role") : member.Text("state");
}
