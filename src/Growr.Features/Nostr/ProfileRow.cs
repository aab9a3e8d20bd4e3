namespace Growr.Features.Nostr;

/// <summary>What was last decided about the profile of a project.</summary>
internal sealed class ProfileRow
{
    public required string TenantId { get; init; }
    public required string ProjectKey { get; init; }

    /// <summary>The first part of the Lightning address. It is set with the first profile, and never changes.</summary>
    public string? Name { get; set; }

    /// <summary>A hash of the texts that were last compared with the members.</summary>
    public string CheckedHash { get; set; } = "";

    /// <summary>Whether those texts must not be published.</summary>
    public bool IsHeld { get; set; }

    /// <summary>A hash of the profile and the relays that were last signed.</summary>
    public string SignedHash { get; set; } = "";

    /// <summary>In Unix seconds. Relays replace a profile only by a later one.</summary>
    public long SignedAt { get; set; }

    /// <summary>Whether only the project's admins are shown the replies to its posts.</summary>
    public bool HidesReplies { get; set; }
}
