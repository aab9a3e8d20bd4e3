using System.Globalization;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>The kinds of faults; docs/internals/testing.md describes them.</summary>
internal enum FaultKind
{
    Kill, KillInPayout, Stop, Pause, Freeze, FreezeInWrite, Cut, OneWayCut, OneLinkCut, Unplug, Flap,
    DatabaseCut, DatabaseRestart, DatabaseCrash, DatabaseFreeze, FullDisk, DamagedFiles, OldFolder,
    Clock, WrongClock, Replace, RollingRestart, OldBackup, DamagedCheckpoint, KillInBackup,
}

/// <summary>Which faults a run has. The seed decides their order, whose home they hit, and their sizes.</summary>
internal sealed record Schedule(int Seed, int Members, int Count, TimeSpan Duration, IReadOnlyList<FaultKind> Kinds)
{
    public bool MovesClocks => Kinds.Any(kind => kind is FaultKind.Clock or FaultKind.WrongClock);

    /// <summary>Whether it has only the few faults that CI has time for.</summary>
    public bool IsShort => Kinds.SequenceEqual(Few) && Count <= Few.Length;

    /// <summary>Whether the run ends with a <see cref="LostDatabase"/>.</summary>
    public bool Restores { get; init; }

    public static Schedule Read(Func<string, string?> variables)
    {
        var kinds = variables("GROWR_CHAOS_KINDS") switch
        {
            null or "" => Usual,
            "all" => Enum.GetValues<FaultKind>(),
            var list => [.. list.Split(',').Select(Kind)],
        };
        var minutes = Number("GROWR_CHAOS_MINUTES", 1, 100_000);
        return new Schedule(
            Number("GROWR_SEED", 0, int.MaxValue) ?? Depth.Seed,
            Number("GROWR_CHAOS_MEMBERS", 3, 5) ?? 3,
            Number("GROWR_CHAOS_FAULTS", 1, int.MaxValue) ?? (minutes is null ? kinds.Length : int.MaxValue),
            minutes is null ? TimeSpan.MaxValue : TimeSpan.FromMinutes(minutes.Value),
            kinds)
        {
            Restores = (Number("GROWR_CHAOS_RESTORE", 0, 1) ?? Depth.Pick(0, 0, 1)) == 1,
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
        + $" GROWR_CHAOS_KINDS={string.Join(',', Kinds)}";

    private static FaultKind Kind(string name) =>
        Enum.TryParse<FaultKind>(name, ignoreCase: true, out var kind) && Enum.IsDefined(kind)
            ? kind
            : throw new FormatException(
                $"GROWR_CHAOS_KINDS has \"{name}\". Write all, or of {string.Join(',', Enum.GetNames<FaultKind>())}.");

    private static FaultKind[] Usual => Depth.Pick(Few, Few, Enum.GetValues<FaultKind>());

    private static readonly FaultKind[] Few =
        [FaultKind.KillInPayout, FaultKind.Cut, FaultKind.FreezeInWrite, FaultKind.DamagedCheckpoint];
}
