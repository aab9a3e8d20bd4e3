namespace Growr.Actors.Common;

/// <summary>
/// A database cannot be read or written. Nobody knows whether the last unit of work was stored; the same
/// command, sent again, finds out.
/// </summary>
public sealed class StorageException(Exception cause) : Exception(Told.Message, cause)
{
    /// <summary>What clients are told.</summary>
    public static Refusal Told { get; } =
        new(
            Codes.Timeout,
            "The node cannot read or store this at the moment. Send the same request again; if that "
                + "keeps failing, tell the node's operator."
        )
        {
            Retryable = true,
        };
}
