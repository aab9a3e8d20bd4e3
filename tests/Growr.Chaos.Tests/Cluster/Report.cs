namespace Growr.Chaos.Tests.Cluster;

/// <summary>What a run prints: a line for each fault when it is over, and the figures at the end.</summary>
internal sealed class Report(ITestOutputHelper output, LogFile log)
{
    private readonly List<Fault> _faults = [];

    public sealed record Fault(
        FaultKind Kind, string Home, TimeSpan Silence, TimeSpan SilenceInRecovery, int Restarts, TimeSpan Took,
        Failover? Failover = null);

    public int Begun { get; private set; }

    public void Print(string text)
    {
        foreach (var line in text.Split('\n').Where(line => !string.IsNullOrWhiteSpace(line)))
        {
            log.Write(line);
            output.WriteLine($"chaos: {line}");
        }
    }

    public void Begin(FaultKind kind) => log.Write($"fault {++Begun} begins: {kind}");

    public void Add(Fault fault)
    {
        _faults.Add(fault);
        Print($"{_faults.Count,4} {fault.Kind,-17} {fault.Home,-11} silence {Time(fault.Silence)}, in recovery "
            + $"{Time(fault.SilenceInRecovery)}, {fault.Restarts} ended by themselves, took {Time(fault.Took)}");
        if (fault.Failover is { } failover)
            Print($"     resumed after {Time(failover.Resumed)}, later stall {Time(failover.LaterStall)}");
    }

    public void PrintUpgrade(string? before, string? after, TimeSpan silence) =>
        Print($"Upgrade from {before} to {after}: silence {Time(silence)}");

    public void PrintSilences()
    {
        Print($"Clients: {LoadBalancer.Policy}.\nSilence: {Pulse.Definition}.");
        Print("kind              faults  median   worst  worst in recovery  members that ended by themselves");
        foreach (var kind in _faults.GroupBy(fault => fault.Kind).OrderBy(kind => kind.Key))
        {
            var times = kind.Select(fault => fault.Silence).Order().ToList();
            Print($"{kind.Key,-17} {times.Count,6} {Time(Median(times)),7} {Time(times[^1]),7} "
                + $"{Time(kind.Max(fault => fault.SilenceInRecovery)),18}  {kind.Sum(fault => fault.Restarts)}");
        }
        PrintFailovers();
    }

    public void PrintVerdict(Schedule schedule, Evidence evidence, IReadOnlyList<Finding> findings)
    {
        var letters = evidence.Letters.Distinct().Count();
        var heads = evidence.Heads.CountBy(head => head.Witness).Select(seen => $"{seen.Key} {seen.Value}");
        var harms = Enum.GetValues<Harm>().Select(harm => $"{harm} {findings.Count(found => found.Harm == harm)}");
        Print($"Checked: {evidence.Commands.Count} commands, {evidence.Events.Count} events, "
            + $"{evidence.Commands.Count(command => command.Amount > 0)} payments, {evidence.Sessions.Count} sessions, "
            + $"{letters} letters (and {evidence.Letters.Count - letters} repeats under the same Idempotency-Key)");
        Print($"Accounts: {evidence.Users.Count} in the database, for {evidence.SessionsGiven.Count} people who "
            + $"registered and {evidence.Invited.Count} who were only added");
        Print($"Mobile money: {evidence.Transfers.Count} transfers in the provider's log for "
            + $"{evidence.TransfersDue.Count} payouts; {evidence.NewsDue.Count} messages about money");
        Print($"Sheets: {evidence.Commands.Count(command => command.Field == "submitSheet")}, each sent twice, with "
            + $"{evidence.LinesDue.Count} lines");
        Print($"Remote fund: {evidence.AtFund.Projects.Count} investments; {evidence.AtFund.Items.Count} payments and "
            + $"refunds in its ledgers, and {evidence.AtLenders.Items.Count} in those of the lenders");
        Print($"Automatic backups: {evidence.Backups.Count(backup => backup.Fault is null)} of "
            + $"{evidence.Backups.Count} verified, the newest with {evidence.Backups.FirstOrDefault()?.Events} events");
        Print($"Signed heads: {string.Join(", ", heads)}");
        Print($"Seed {schedule.Seed}, {schedule.Members} members, {_faults.Count} faults: "
            + string.Join(", ", harms).ToLowerInvariant());
    }

    private void PrintFailovers()
    {
        var kinds = _faults.Where(fault => fault.Failover is not null)
            .ToLookup(fault => fault.Kind, fault => fault.Failover!);
        if (kinds.Count == 0)
            return;
        Print($"Resumed: {Failover.Definition}.");
        Print("kind              faults  first: median   worst  resumed: median   worst  later stall: median   worst");
        foreach (var kind in kinds.OrderBy(kind => kind.Key))
        {
            var first = kind.Select(failover => failover.First).Order().ToList();
            var resumed = kind.Select(failover => failover.Resumed).Order().ToList();
            var stalls = kind.Select(failover => failover.LaterStall).Order().ToList();
            Print($"{kind.Key,-17} {resumed.Count,6} {Time(Median(first)),14} {Time(first[^1]),7} "
                + $"{Time(Median(resumed)),16} {Time(resumed[^1]),7} "
                + $"{Time(Median(stalls)),20} {Time(stalls[^1]),7}");
        }
    }

    private static TimeSpan Median(List<TimeSpan> sorted) =>
        (sorted[sorted.Count / 2] + sorted[(sorted.Count - 1) / 2]) / 2;

    private static string Time(TimeSpan time) => $"{time.TotalSeconds,4:0.0} s";
}
