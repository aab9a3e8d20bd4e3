using System.Diagnostics;
using Akka.Actor;
using Akka.Persistence.Journal;

namespace Growr.Actors.Common;

/// <summary>
/// One write of an entity: the events of the commands that it has decided in one go, and every answer that it has made
/// since the first of them. All of it is stored and sent, or none.
/// </summary>
/// <remarks>
/// The entity decides nothing during a write, so a failure leaves no gap, and a stalled disk piles up no decisions.
/// Entities do not share their writes, although a request would then wait half as often: they would act on events that
/// are not stored yet, and one failed write would fail all of the organization's requests.
/// </remarks>
/// <param name="max">How many events or answers make it full. The events of one command are never divided.</param>
internal sealed class Batch(int max)
{
    private readonly List<object> _tagged = [];
    private readonly List<AwakeEntities.Stored> _events = [];
    private readonly List<(object Question, IActorRef Caller, object Answer)> _answers = [];
    private List<Activity>? _spans;

    /// <summary>What the journal gets.</summary>
    public IReadOnlyList<object> Tagged => _tagged;

    public bool IsFull => _events.Count >= max || _answers.Count >= max;

    public void Add(AwakeEntities.Stored @event)
    {
        _events.Add(@event);
        _tagged.Add(@event.Event);
    }

    /// <summary>Follows the last event of a command.</summary>
    /// <param name="isStepOpen">A node that comes back finds by this whom to wake.</param>
    /// <param name="span">Lasts until the write has ended.</param>
    public void EndCommand(bool isStepOpen, Activity? span)
    {
        if (isStepOpen) _tagged[^1] = new Tagged(_tagged[^1], [EventTagger.OpenStep]);
        if (span is not null) (_spans ??= []).Add(span);
    }

    public void Hold(object question, IActorRef caller, object answer) => _answers.Add((question, caller, answer));

    /// <summary>The journal has the events, so its readers may take them from memory.</summary>
    public void Confirm(AwakeEntities awake)
    {
        _spans?.ForEach(span => span.Stop());
        foreach (var @event in _events) awake.Remember(@event);
    }

    public void SendAnswers()
    {
        foreach (var (_, caller, answer) in _answers) caller.Tell(answer);
    }

    /// <summary>The journal may lack the events, so the answers are worthless and their questions open again.</summary>
    public void Abandon(string cause, Action<object, IActorRef> reopen)
    {
        foreach (var span in _spans ?? [])
        {
            span.Fail(cause);
            span.Stop();
        }
        foreach (var (question, caller, _) in _answers) reopen(question, caller);
    }
}
