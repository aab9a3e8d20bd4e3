namespace Growr.Chaos.Tests.Cluster;

/// <summary>A fund with a node of its own on the hub. It invests in every organization of the cluster.</summary>
internal sealed class RemoteFund : IAsyncDisposable
{
    private readonly List<Relay> _relays;
    private readonly Member _node;
    private readonly LoadBalancer _door;
    private readonly Recorder _accounts = new(_ => { });
    private readonly Person _admin;

    public RemoteFund(ClusterUnderTest cluster, Workload load, Schedule schedule, string logs)
    {
        var hub = cluster.Room.Hub;
        _relays = [.. cluster.Members.Select((member, index) => new Relay(
            hub.OpenSocket(), FirstPort + index, stop => load.Balancer.IsPaused
                ? throw new IOException("Nobody may ask the cluster now.")
                : Relay.ConnectAsync(hub.OpenSocket(), member.Machine.Address, Member.PeerPort, stop)))];
        // Each visit brings a new statement of a busy lender, and after some hundred a fund takes only one an hour.
        var visitEvery = Math.Clamp(schedule.Count, 10, 300);
        string[] options =
        [
            "--network", ClusterUnderTest.Network, "--join", AddressOf(0), "--trust", cluster.Members[0].NodeDid,
            "--visit-every", $"{visitEvery}", "--ask-loopback", "--http-proxy", hub.Address, "--http-rate", "0",
            "--backup-to", Directory.CreateDirectory($"{cluster.BackupFolder}-of-fund").FullName,
        ];
        _node = new Member("fund", hub, options, clock: null, new LogFile(logs, "fund")) { IsAlone = true };
        _door = new LoadBalancer(hub, [_node], new LogFile(logs, "fund-answers"));
        _admin = new Person(_door, _accounts);
        Investments = [.. load.Offices.Select(office => new Investment(_admin, office, load.Recorder))];
    }

    public IReadOnlyList<Investment> Investments { get; }

    /// <summary>A node dials no private address that another one names, so members name a port of the hub.</summary>
    public static string AddressOf(int member) => $"127.0.0.1:{FirstPort + member}";

    public async Task OpenAsync()
    {
        const string email = "email: \"ines@heron.example\"";
        _node.Start();
        await _node.StartedAsync();
        var @operator = new Person(_door, _accounts);
        await @operator.RegisterOperatorAsync(_node.SetupCode);
        var made = await @operator.ChangeAsync("createOrganization", $$"""
            organization: { name: "Heron", legalName: "Heron Capital B.V.", registrationNumber: "KvK 3344",
              kind: INVESTOR, country: "NL", timeZone: "UTC", currency: "EUR", approvalPolicy: SOLE },
            admin: { name: "Ines", {{email}} }
            """, "admin { otp }");
        await _admin.RegisterAdminAsync(email, made.Text("admin.otp"));
        await Task.WhenAll(Investments.Select(investment => investment.FindAsync()));
    }

    /// <summary>All investments as the fund's node has them.</summary>
    public async Task<Portfolio> ReadAsync()
    {
        var all = (await _admin.AskAsync(
            $$"""{ remoteIntents { edges { node { projectKey {{Investment.Ledger}} } } } }""")).All("edges").ToList();
        return new([.. all.Select(one => one.Text("node.projectKey"))], [.. all.SelectMany(Investment.ItemsOf)]);
    }

    public Task CloseAsync() => _node.EndAsync();

    public async ValueTask DisposeAsync()
    {
        await CloseAsync();
        await _door.DisposeAsync();
        foreach (var relay in _relays)
            await relay.DisposeAsync();
    }

    private const int FirstPort = 8040;
}
