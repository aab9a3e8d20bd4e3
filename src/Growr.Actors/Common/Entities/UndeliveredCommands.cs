using Akka.Actor;
using Akka.Event;

namespace Growr.Actors.Common;

/// <summary>
/// Answers commands that reached no entity, so that nobody waits for a deadline in vain: an entity that cannot be read from the journal, or
/// ends because nothing can be stored, leaves what waited for it.
/// </summary>
internal sealed class UndeliveredCommands : ReceiveActor
{
    public UndeliveredCommands() => Receive<DeadLetter>(letter =>
    {
        if (letter.Message is IEntityCommand command) letter.Sender.Tell(new Replies.Refused(command.CommandId, OutOfService));
    });

    /// <summary>Whether it was carried out is told by the same command, sent again.</summary>
    internal static Refusal OutOfService { get; } =
        new(Codes.Timeout, "The data cannot be read or stored at the moment. Send the same request again, and tell "
            + "the operator of the node if it fails again.") { Retryable = true };

    protected override void PreStart() => Context.System.EventStream.Subscribe<DeadLetter>(Self);

    protected override void PostStop() => Context.System.EventStream.Unsubscribe(Self);
}
