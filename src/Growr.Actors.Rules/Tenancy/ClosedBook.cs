using System.Text.Json.Serialization;

namespace Growr.Actors.Tenancy;

/// <summary>A public book that is no longer written, after a loss of events or a move to another node.</summary>
/// <param name="Name">Its name, such as loans.</param>
/// <param name="LengthBlocks">The length at which it was closed.</param>
/// <param name="Edition">Null for the first one.</param>
public sealed record ClosedBook(string Name, long LengthBlocks, string? Edition = null)
{
    /// <summary>Null if this node has written the book, and so has its key.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public FormerSigner? Signer { get; init; }
}

/// <summary>The public key of a former host's book in hex, and its signature of whose book it is.</summary>
public sealed record FormerSigner(string Key, string Proof);
