namespace Growr.Features.Core;

/// <summary>An upload or a download, as the gate knows it.</summary>
/// <param name="Name">In the audit log.</param>
/// <param name="Access">Who may do it.</param>
internal sealed record FileUse(string Name, Access Access)
{
    /// <summary>Whether it counts as a command against the organization's quota.</summary>
    public bool IsChange { get; init; }

    /// <summary>Which file it is, for the audit log.</summary>
    public string? Target { get; init; }

    /// <summary>One of a few reasons, for the audit log.</summary>
    public Enum? Reason { get; init; }
}

/// <summary>Marks a fault of a request as such. Nothing was begun, so the audit log does not note it.</summary>
internal interface INotBegun;
