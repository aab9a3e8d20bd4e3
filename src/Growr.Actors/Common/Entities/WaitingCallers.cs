using Akka.Actor;

namespace Growr.Actors.Common;

/// <summary>Those who have sent an entity a command, and wait until its steps are done.</summary>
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
    public void Answer(Action<TCommand, IActorRef> answer)
    {
        for (; _waiting.TryPeek(out var next); _waiting.Dequeue()) answer(next.Command, next.Caller);
    }

    // A process that took this for a no would give up what is stored here already.
    private static Refusal UnderWay =>
        new(Codes.RateLimited, "This request is already being processed. Try again in a moment.") { Retryable = true };
}
