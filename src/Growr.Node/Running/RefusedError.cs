using Growr.Actors.Common;

namespace Growr.Node.Running;

/// <summary>A no with its code, on its way to the client.</summary>
internal class RefusedError(Refusal refusal) : Exception(refusal.Message)
{
    public RefusedError(string code, string message, string? field = null)
        : this(new Refusal(code, message) { Field = field }) { }

    public RefusedError(string code, Phrase message, string? field = null)
        : this(new Refusal(code, message) { Field = field }) { }

    public Refusal Refusal { get; } = refusal;

    /// <summary>Of an application that was declined.</summary>
    public IReadOnlyList<ExplainedCheck> Checks { get; init; } = [];

    /// <summary>Said alike of what is not there and of what is somebody else's.</summary>
    public static RefusedError NotFound(Phrase message) => new(Codes.NotFound, message);

    public static RefusedError CommandReused =>
        new(Codes.Conflict, "This commandId was already used for another request. Send a new one.");

    public static RefusedError Invalid(string field, Phrase message) => new(Refusal.Invalid(field, message));
}

internal static class Refusals
{
    /// <summary>The answer, or the refusal as an exception.</summary>
    public static T OrThrow<T>(this Answer<T> answer) => answer is Answer<T>.Granted granted
        ? granted.Value
        : throw new RefusedError(((Answer<T>.Refused)answer).Refusal);

    /// <inheritdoc cref="OrThrow{T}"/>
    public static CommandReply OrThrow(this CommandReply reply) =>
        reply is Replies.Refused refused ? throw new RefusedError(refused.Refusal) : reply;
}
