using Akka.Actor;

namespace Growr.Actors.Common;

/// <summary>Those who have sent an entity a command, and wait until it is stored and its steps are done.</summary>
internal sealed class WaitingCallers<TCommand> where TCommand : class, IEntityCommand
{
    private const int PerCommandMax = 16;
    private readonly Queue<(TCommand Command, IActorRef Caller)> _waiting = [];

    public void Add(TCommand command, IActorRef caller)
    {
        if (_waiting.Count(one => one.Command.CommandId == command.CommandId) < PerCommandMax)
            _waiting.Enqueue((command, caller));
        else caller.Tell(new Replies.Refused(command.CommandId, UnderWay));
    }

    /// <summary>If an answer cannot be made, its caller and the later ones go on waiting.</summary>
    public void Answer(Func<TCommand, CommandReply> answer)
    {
        for (; _waiting.TryPeek(out var next); _waiting.Dequeue()) next.Caller.Tell(answer(next.Command));
    }

    /// <summary>Sends their commands again, in their names.</summary>
    public void PassOn(IActorRef to)
    {
        while (_waiting.TryDequeue(out var next)) to.Tell(next.Command, next.Caller);
    }

    // A process that took this for a no would give up what is stored here already.
    private static Refusal UnderWay =>
        new(Codes.RateLimited, "This request is already being processed. Try again in a moment.") { Retryable = true };
}
