using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Tenancy;

/// <summary>What a decision that needs approval takes in an organization.</summary>
[JsonConverter(typeof(CodeEnumConverter<ApprovalPolicy>))]
public enum ApprovalPolicy
{
    /// <summary>Two separate persons, for every decision.</summary>
    Strict,

    /// <summary>One admin, with their password and a reason.</summary>
    Sole,
}

/// <summary>The approval policy that a lender has stated to its investors, from the weakest to the strictest.</summary>
[JsonConverter(typeof(CodeEnumConverter<StatedPolicy>))]
public enum StatedPolicy
{
    /// <summary>One admin, with their password and a reason.</summary>
    Sole,

    /// <summary>Two admin accounts, which one person may hold. Only nodes before release 2.0.0 state it.</summary>
    Basic,

    /// <summary>Two separate persons, for every decision.</summary>
    Strict,
}

/// <summary>A wish to relax the approval policy, or to confirm an admin alone, which does not count yet.</summary>
/// <param name="Id">ID of the request.</param>
/// <param name="By">ID of the account that asked.</param>
/// <param name="Policy">The policy that is wanted; null in a request about an admin.</param>
/// <param name="AdminId">ID of the admin who is to be confirmed; null in a request about the policy.</param>
public sealed record PolicyRequest(string Id, ActorId By, ApprovalPolicy? Policy, ActorId? AdminId)
{
    /// <summary>From when the admin who is also the operator can confirm it alone; null without a notice.</summary>
    public DateTimeOffset? NoticeEndsAt { get; init; }
}

/// <summary>What investors know of how a lender approves its decisions.</summary>
/// <param name="Policy">The policy that counts now.</param>
/// <param name="RelaxedAt">When it was last relaxed; null if it never was.</param>
/// <param name="NoticeEndsAt">From when one person can relax it or confirm an admin alone; null without a
/// notice.</param>
/// <param name="NotifiedAt">When the newest open notice was given; null without one.</param>
public sealed record LenderApprovals(
    StatedPolicy Policy, DateTimeOffset? RelaxedAt = null, DateTimeOffset? NoticeEndsAt = null,
    DateTimeOffset? NotifiedAt = null);
