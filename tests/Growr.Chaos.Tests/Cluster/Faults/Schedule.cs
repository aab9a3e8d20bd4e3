using System.Globalization;
using Growr.Interop.Tests.Support;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>What happens to the member that is the home of an organization, or to the whole cluster.</summary>
internal enum FaultKind
{
    Kill, // SIGKILL
    KillInPayout, // SIGKILL between the loan's commit and that of the funding account
    Stop, // SIGTERM
    Pause, // SIGSTOP for up to 2 s
    Freeze, // SIGSTOP until the failover
    FreezeInWrite, // SIGSTOP inside a transaction
    Cut, // all packets between it and the other members are lost
    OneWayCut, // the same in one direction
    OneLinkCut, // its link to one member is down for 8 to 10 s; at most one member may exit
    Unplug, // it loses the other members, the database and the clients
    Flap, // three outages of up to 3 s; at most one member may exit
    DatabaseCut, // it alone loses PostgreSQL
    DatabaseRestart, // PostgreSQL restarts
    DatabaseCrash, // PostgreSQL crashes
    DatabaseFreeze, // PostgreSQL stalls for up to 6 s
    FullDisk, // its disk is full for up to 5 s
    DamagedFiles, // its books are corrupted
    OldFolder, // it starts on an old data folder
    Clock, // its clock jumps by 20 to 55 s
    WrongClock, // its clock jumps by 90 s, which must stop it
    Replace, // a new member with an empty disk takes its place
    RollingRestart, // all members restart in turn
    OldBackup, // the cluster starts on an old database, which it must refuse
    DamagedCheckpoint, // all checkpoints are corrupted
    KillInBackup, // SIGKILL for the member that is writing an automatic backup
    Switchover, // the primary is stopped cleanly, and the standby is promoted
    KilledPrimary, // SIGKILL for the primary; here and below, the standby is promoted within 4 s
    SilentPrimary, // all packets to and from the primary are lost
    ReturningPrimary, // the killed primary comes back writable
    MemberWithPrimary, // it loses its power together with the primary
    ReadOnlyPrimary, // the primary turns read-only with its connections open, and its name leads to the new one
    LostStandby, // the standby is down for 9 to 12 s
    CutConnection, // its connections to PostgreSQL are cut, one at a time
}

/// <summary>Which faults a run has. The seed decides their order, whose home they hit, and their sizes.</summary>
/// <remarks>
/// A run reads these variables:
/// <code>
/// GROWR_SEED             1 by default. It does not decide the timing of processes.
/// GROWR_CHAOS_MEMBERS    3 (the default) to 5. There is one organization more than members.
/// GROWR_CHAOS_KINDS      A list with commas, in which "all" stands for every kind. A kind that is named twice comes
///                        twice as often, and Kill:3 names it three times. By default there are a silent and a
///                        returning primary, and the kinds whose turn it is by tests/turn; a deep run has all.
/// GROWR_CHAOS_FAULTS     Ends the run after so many faults. By default each kind comes once.
/// GROWR_CHAOS_MINUTES    Ends it after so many minutes. Ctrl+C ends it after the current fault.
/// GROWR_CHAOS_RESTORE    1 ends with a restore from a backup that lacks a payout, which must not be paid twice.
///                        That is the default in a deep run.
/// GROWR_CHAOS_UPGRADE    The commit of a release. The cluster begins with that one, and is upgraded under load.
/// GROWR_CHAOS_PROGRAM    The path of another growr, such as a published one.
/// GROWR_CHAOS_KEEP_LOGS  1 also keeps the logs of a run that passes.
/// </code>
/// </remarks>
internal sealed record Schedule(int Seed, int Members, int Count, TimeSpan Duration, IReadOnlyList<FaultKind> Kinds)
{
    public bool MovesClocks => Kinds.Any(kind => kind is FaultKind.Clock or FaultKind.WrongClock);

    /// <summary>Whether it has only the few faults that CI has time for.</summary>
    public bool IsShort => Kinds.SequenceEqual(Few) && Count <= Few.Length;

    /// <summary>For how long a former primary stays in the way. The driver tries it again after 10 s.</summary>
    public TimeSpan Aftermath => TimeSpan.FromSeconds(IsShort ? 12 : 30);

    /// <summary>The commit of the release with which the cluster begins; null for the present program.</summary>
    public string? UpgradesFrom { get; init; }

    /// <summary>Whether the run ends with a <see cref="LostDatabase"/>.</summary>
    public bool Restores { get; init; }

    public static Schedule Read(Func<string, string?> variables)
    {
        var kinds = variables("GROWR_CHAOS_KINDS") is { Length: > 0 } list
            ? [.. list.Split(',').SelectMany(KindsOf)]
            : Usual;
        var minutes = Number("GROWR_CHAOS_MINUTES", 1, 100_000);
        return new Schedule(
            Number("GROWR_SEED", 0, int.MaxValue) ?? Depth.Seed,
            Number("GROWR_CHAOS_MEMBERS", 3, 5) ?? 3,
            Number("GROWR_CHAOS_FAULTS", 1, int.MaxValue) ?? (minutes is null ? kinds.Length : int.MaxValue),
            minutes is null ? TimeSpan.MaxValue : TimeSpan.FromMinutes(minutes.Value),
            kinds)
        {
            Restores = (Number("GROWR_CHAOS_RESTORE", 0, 1) ?? Depth.Pick(0, 0, 1)) == 1,
            UpgradesFrom = variables("GROWR_CHAOS_UPGRADE") is { Length: > 0 } commit ? commit : null,
        };

        int? Number(string name, int least, int most) =>
            variables(name) is not { Length: > 0 } text ? null
            : int.TryParse(text, CultureInfo.InvariantCulture, out var value) && value >= least && value <= most ? value
            : throw new FormatException($"{name} is \"{text}\". Write a number from {least} to {most}.");
    }

    /// <summary>Rounds in which each entry of <see cref="Kinds"/> comes once, each with a seed of its own.</summary>
    public IEnumerable<(FaultKind Kind, int Seed)> Faults()
    {
        var (random, round) = (new Random(Seed), Kinds.ToArray());
        for (var number = 0; number < Count; number++)
        {
            if (number % round.Length == 0)
                random.Shuffle(round);
            yield return (round[number % round.Length], random.Next());
        }
    }

    /// <summary>The variables that repeat the first faults of this schedule.</summary>
    public string Again(int faults) =>
        $"GROWR_SEED={Seed} GROWR_CHAOS_MEMBERS={Members} GROWR_CHAOS_FAULTS={faults}"
        + $" GROWR_CHAOS_KINDS={string.Join(',', Kinds)}"
        + (UpgradesFrom is null ? "" : $" GROWR_CHAOS_UPGRADE={UpgradesFrom}");

    /// <summary>The faults of a run of CI.</summary>
    public static FaultKind[] OfTurn(int turn) =>
        [FaultKind.SilentPrimary, FaultKind.ReturningPrimary, .. Turns[(turn - 1) % Turns.Length]];

    private static IEnumerable<FaultKind> KindsOf(string entry) => entry.Split(':') switch
    {
        ["all"] => Enum.GetValues<FaultKind>(),
        [var name] => [Kind(name)],
        [var name, var text] when byte.TryParse(text, CultureInfo.InvariantCulture, out var times) && times > 0 =>
            Enumerable.Repeat(Kind(name), times),
        _ => throw new FormatException($"GROWR_CHAOS_KINDS has \"{entry}\". Write 1 to 255 times, as in Kill:3."),
    };

    private static FaultKind Kind(string name) =>
        Enum.TryParse<FaultKind>(name, ignoreCase: true, out var kind) && Enum.IsDefined(kind)
            ? kind
            : throw new FormatException(
                $"GROWR_CHAOS_KINDS has \"{name}\". Write all, or of {string.Join(',', Enum.GetNames<FaultKind>())}.");

    private static FaultKind[] Usual => Depth.Pick(Few, Few, Enum.GetValues<FaultKind>());

    private static FaultKind[] Few => OfTurn(
        int.Parse(File.ReadAllText(Path.Combine(Repository.Root, "tests", "turn")), CultureInfo.InvariantCulture));

    private static readonly FaultKind[][] Turns =
    [
        [FaultKind.KillInPayout, FaultKind.Switchover, FaultKind.CutConnection],
        [FaultKind.Cut, FaultKind.KilledPrimary, FaultKind.LostStandby],
        [FaultKind.FreezeInWrite, FaultKind.MemberWithPrimary],
        [FaultKind.DamagedCheckpoint, FaultKind.ReadOnlyPrimary],
    ];
}
