using System.Diagnostics;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>
/// One organization of three members goes back to a backup, and that is undone, while a neighbour lends. The primary
/// is killed and its synchronous standby promoted at each <see cref="StageTrap"/> of both ways.
/// </summary>
[Collection(nameof(ClusterChaosTests))]
[Requires(Need.PostgreSql, Need.Root, Need.Tools, Need.Deep)]
public sealed class GoingBackChaosTests(ITestOutputHelper output)
{
    private readonly string _logs = Directory.CreateTempSubdirectory("growr-chaos-logs-").FullName;
    private ClusterUnderTest _cluster = null!;
    private Workload _load = null!;
    private Member _loader = null!;
    private LogFile _report = null!;
    private Task _posting = Task.CompletedTask;
    private volatile bool _isOver;

    private Postgres Database => _cluster.Database;

    private Office Lender => _load.Pulses[0].Office;

    private Pulse Neighbour => _load.Pulses[1];

    private string[] Place => ["--data", _loader.Data, "--database", Database.Local, "--key-file", _cluster.KeyFile];

    private string[] Passphrase => ["--passphrase-file", $"{_cluster.Room.Folder}/passphrase"];

    [Fact]
    public async Task Going_back_and_its_undo_survive_a_failover_in_each_stage_and_a_neighbour_loses_nothing()
    {
        _report = new LogFile(_logs, "report");
        Print($"Logs stay in {_logs} if this fails.");
        await using (var room = new MachineRoom(machines: 3, databaseMachines: 2))
        {
            await room.ReadyAsync();
            await using var inbox = new SmsInbox();
            await using var providers = new Providers(room.Hub);
            await using var cluster = new ClusterUnderTest(room, _logs, movesClocks: false, providers.PublicUrl);
            _cluster = cluster;
            await Task.WhenAll(
                inbox.StartAsync(room.Machines), providers.OpenAsync(room.Machines, 2), cluster.CreateAsync());
            await using var balancer = new LoadBalancer(room.Hub, cluster.Members, new LogFile(_logs, "answers"));
            providers.Balancer = balancer;
            _load = new Workload(balancer, new Recorder(Print), inbox, providers.Paybills);
            await _load.OpenAsync(cluster.Members[0].SetupCode).WaitAsync(Wait.Patience);
            await PlayAsync();
        }
        Directory.Delete(_logs, recursive: true);
    }

    private async Task PlayAsync()
    {
        var home = await _cluster.HomeOfAsync(Lender.Id);
        _loader = _cluster.Members.First(member => member != home);
        await StageTrap.InstallAsync(Database, Lender.Id);
        await Shell.ScriptAsync("""umask 077; echo four random words here >"$1" """, Passphrase[1]);
        await Task.WhenAll(LendCashAsync(), Neighbour.Office.LendAsync()).WaitAsync(Wait.Patience);
        var backup = await BackUpAsync("before");
        var early = CommandsOf(Lender);
        await LendCashAsync().WaitAsync(Wait.Patience);
        var all = CommandsOf(Lender);
        Neighbour.Office.Pace = TimeSpan.FromMilliseconds(300);
        _load.Balancer.AgainAfter = TimeSpan.FromSeconds(2);
        _posting = Task.WhenAll(RepeatAsync(Neighbour.BeatAsync), RepeatAsync(Neighbour.Office.LendAsync));

        await GoBackAsync("Going back", [backup, .. Passphrase]);
        // What was issued stays.
        await CheckAsync(Lender, [.. early.Union(all.Where(command => command.Field == "issueVC"))]);
        await Lender.DescribeAsync(1).WaitAsync(Wait.Patience);
        await GoBackAsync("The undo", [(await ReadAsync("keptIn"))!.Split(':', 2)[1]]);
        await CheckAsync(Lender, all);
        await Lender.DescribeAsync(2).WaitAsync(Wait.Patience);

        _isOver = true;
        await _posting.WaitAsync(Wait.Patience);
        await CheckAsync(Neighbour.Office, CommandsOf(Neighbour.Office));
        Assert.Equal(_load.Recorder.TransfersDue.Select(due => (due.To, due.Amount)).Order(),
            (await Neighbour.Office.Paybill.PaidOutAsync()).Select(paid => (paid.To, paid.Amount)).Order());
        Assert.Empty(_load.Recorder.Findings);
        // A backup fails if the events do not give the signed books.
        await BackUpAsync("after");
        Print($"The neighbour: {CommandsOf(Neighbour.Office).Count} acknowledged commands, each stored once, and "
            + $"{_load.Recorder.TransfersDue.Count} transfers. Members that ended by themselves: {_cluster.Restarts}");
    }

    private async Task GoBackAsync(string way, string[] source)
    {
        var earlier = await ReadAsync("id");
        await Shell.RunAsync([Shell.Growr, "restore", .. source, "--organization", Lender.Id, .. Place]);
        var id = await Wait.ForAsync(() => ReadAsync("id"), asked => asked != earlier);
        var kept = $"{_loader.Data}/going-back/{Lender.Id}/kept-{id}";
        var holder = await StageTrap.All[0].SetAsync(Database);
        foreach (var admin in (Person[])[Lender.Admin, Lender.SecondAdmin])
            await admin.ChangeAsync("approveGoingBack", $"id: \"{id}\"", selection: null).WaitAsync(Wait.Patience);
        var running = Stopwatch.StartNew();
        foreach (var (index, trap) in StageTrap.All.Index())
        {
            await trap.CaughtAsync(Database);
            await Database.Primary.KillAsync();
            await holder.DisposeAsync();
            // No member may pass the next point before its trap is set.
            await Database.Standby.Machine.IsolateAsync();
            await Database.PromoteAsync();
            Assert.Equal((trap.Stage, trap.IsKept), (await ReadAsync("stage"), Directory.Exists(kept)));
            if (index + 1 < StageTrap.All.Length)
                holder = await StageTrap.All[index + 1].SetAsync(Database);
            await Database.Primary.Machine.ReconnectAsync();
            var (reachable, sent) = (Stopwatch.GetTimestamp(), Neighbour.Sent);
            await Database.PairAsync();
            await Wait.UntilAsync("the neighbour is served", () => Neighbour.Acknowledged > sent || _posting.IsFaulted);
            if (_posting.IsFaulted)
                await _posting;
            Print($"{way}, failover while {trap.Point} ({trap.Stage}): the neighbour's next answer came "
                + $"{Neighbour.AnswersSince(reachable)[0].TotalSeconds:0.0} s after the new primary was reachable");
        }
        var end = await Wait.ForAsync(() => ReadAsync("stage"), stage => stage != "OPENING");
        Assert.Equal((id, "DONE"), (await ReadAsync("id"), end));
        Print($"{way} is done {running.Elapsed.TotalSeconds:0} s after its only approval.");
        await Task.WhenAll(Lender.Admin.SignInAsync(), Lender.SecondAdmin.SignInAsync()).WaitAsync(Wait.Patience);
    }

    /// <summary>The journal has exactly these commands, and the API shows the money that they have moved.</summary>
    private async Task CheckAsync(Office office, List<Acknowledged> commands)
    {
        var events = (await EvidenceReader.EventsAsync(Database)).FindAll(stored => stored.Tenant == office.Id);
        Assert.Empty(Checker.Journal(new Evidence { Commands = commands, Events = events }));
        var free = Moved("fund", "confirmRepayment", Checker.Paybill) - Moved("confirmDisbursement", "sendPayout");
        var funds = await office.Admin.AskAsync(
            $$"""{ funding(projectKey: "{{office.Project}}") { available { amount } } }""").WaitAsync(Wait.Patience);
        Assert.Equal(free, funds.Number("available.amount"));
        var loans = await office.Admin.AskAsync("{ loans(first: 100) { edges { node { key } } } }");
        Assert.Equal(commands.Where(command => command.Field == "applyForLoan").Select(command => command.Key).Order(),
            loans.All("edges").Select(edge => edge.Text("node.key")).Order());
        Print($"{(office == Lender ? "The lender" : "The neighbour")} has {events.Count} events, "
            + $"{loans.All("edges").Count()} loans and {free} KES free, as its {commands.Count} commands say.");

        decimal Moved(params string[] fields) =>
            commands.Where(command => fields.Contains(command.Field)).Sum(command => command.Amount);
    }

    private Task LendCashAsync()
    {
        Lender.IsMobile = false;
        return Lender.LendAsync();
    }

    private async Task<string> BackUpAsync(string name)
    {
        var file = $"{_cluster.Room.Folder}/{name}.tar.gz";
        await Shell.RunAsync([Shell.Growr, "backup", "--to", file, .. Place, .. Passphrase]);
        return file;
    }

    private async Task RepeatAsync(Func<Task> work)
    {
        while (!_isOver)
            await work();
    }

    private List<Acknowledged> CommandsOf(Office office) =>
        [.. _load.Recorder.Commands.Where(command => command.Tenant == office.Id)];

    private Task<string?> ReadAsync(string field) => Database.ValueAsync<string>($"""
        SELECT coalesce(content::jsonb -> 'goingBack' ->> '{field}', '') FROM growr_organization
        WHERE id = '{Lender.Id}'
        """);

    private void Print(string line)
    {
        output.WriteLine(line);
        _report.Write(line);
    }
}
