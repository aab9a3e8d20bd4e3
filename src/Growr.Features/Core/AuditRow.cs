namespace Growr.Features.Core;

/// <summary>One thing somebody did or tried. Only ever added; each names the one before by its hash. No contact, no claim, no secret stands here.</summary>
internal sealed class AuditRow
{
    public required string TenantId { get; init; }

    /// <summary>From 1, without gaps, in each organization.</summary>
    public required long Seq { get; init; }
    public required DateTimeOffset At { get; init; }
    public required string Actor { get; init; }
    public required string Action { get; init; }

    /// <summary>The id of what it was done to.</summary>
    public string? Target { get; init; }

    /// <summary>Why, where the action takes one of a few reasons; or how many a person was refused in a minute, when not each was noted.</summary>
    public string? Reason { get; init; }

    /// <summary>DONE, a refusal's code, or FAILED.</summary>
    public required string Outcome { get; init; }
    public required string PrevHash { get; init; }

    /// <summary>Keyed with the node's secret: who has the tables alone cannot write history anew.</summary>
    public required string Hash { get; init; }
}
