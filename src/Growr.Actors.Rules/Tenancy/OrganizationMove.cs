using Growr.Actors.Common;

namespace Growr.Actors.Tenancy;

/// <summary>An organization's move to another node.</summary>
/// <param name="To">The web address of that node.</param>
/// <param name="At">When this node stopped serving the organization.</param>
public sealed record OrganizationMove(string To, DateTimeOffset At)
{
    /// <summary>The name of the copy that has all its work; null until that copy is stored.</summary>
    public string? LastCopy { get; init; }

    /// <summary>The answer to the organization's requests and callbacks.</summary>
    public Refusal ToRefusal() => LastCopy is null
        ? new(Codes.OrgMoved, $"This organization is moving to {To} and its last copy is not stored yet.")
        : new(Codes.OrgMoved, $"This organization has moved to {To} and is no longer served here.");
}
