namespace Growr.Actors.Common;

/// <summary>How much of a limit is used. Every warning that a limit is near follows this one rule.</summary>
public sealed record Fullness(long Used, long Max)
{
    public const int WarningPercent = 80;

    /// <summary>Rounded down, and at most 100.</summary>
    public int Percent => Used >= Max ? 100 : (int)((Int128)Used * 100 / Max);

    public bool IsNearLimit => Percent >= WarningPercent;

    public bool IsExceeded => Used > Max;

    /// <summary>The fullest of at least one.</summary>
    public static Fullness Highest(params Fullness[] all) => all.MaxBy(fullness => fullness.Percent)!;
}
