using Akka.Actor;

namespace Growr.Actors.Common;

/// <summary>The one Ask with a deadline in front of an entity. A room's gateway adds its typed commands.</summary>
public sealed class EntityGateway(IEntityRouter router, TimeSpan deadline)
{
    internal static readonly Refusal TooLate =
        new(Codes.Timeout, "There was no answer in time. Send the same request again.") { Retryable = true };

    /// <summary>Carries a command out. TIMEOUT is retryable: the same command id finds out what happened.</summary>
    public async Task<CommandReply> Send(IEntityCommand command)
    {
        try
        {
            if (RepeatedCommand.Covers(command.CommandId) && !await HasDone(command.EntityId, command.CommandId))
                return new Replies.Done(command.CommandId, Version: 0);
            return await router.Ask(command, deadline) switch
            {
                CommandReply reply => reply,
                Replies.NotUnderstood wrong => Refused(command, Codes.Validation,
                    $"{wrong.Message} is not possible for {wrong.EntityId.Kind} in this release."),
                var other => throw new InvalidOperationException($"{command.GetType().Name} was answered with {other.GetType().Name}."),
            };
        }
        catch (AskTimeoutException)
        {
            return new Replies.Refused(command.CommandId, TooLate);
        }
    }

    /// <summary>Asks for a view; null when there is no such entity.</summary>
    /// <exception cref="AskTimeoutException">No answer in time; ask again.</exception>
    public async Task<TView?> Query<TView>(IEntityQuery query) where TView : class, IWire =>
        await router.Ask(query, deadline) switch
        {
            TView view => view,
            Replies.Absent => null,
            var other => throw new InvalidOperationException($"{query.GetType().Name} was answered with {other.GetType().Name}."),
        };

    /// <summary>Whether a command was done before. Then it may be sent again, whatever would speak against it by now: the entity tells a repeat from another one.</summary>
    /// <exception cref="AskTimeoutException">No answer in time; ask again.</exception>
    public async Task<bool> HasDone(EntityId id, CommandId command) => await Query<Replies.Done>(new FindCommand(id, command)) is not null;

    private static Replies.Refused Refused(IEntityCommand command, string code, string message) =>
        new(command.CommandId, new Refusal(code, message));
}
