using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace Growr.Actors.Common;

/// <summary>
/// Follows a request to its entities, their journal and the books. The trace is kept beside messages and events, so
/// nothing changes in what is sent or stored. Spans name types and organizations, never keys or contents.
/// </summary>
/// <remarks>LIMIT: a trace ends at a message that leaves the process; its span shows the whole time.</remarks>
public static class Tracing
{
    public static readonly ActivitySource Source = new("Growr");

    private static readonly ConditionalWeakTable<IEntityMessage, Activity> Messages = [];
    private static readonly Dictionary<(EntityId, long), ActivityContext> Events = [];
    private static readonly Queue<(EntityId, long)> EventsByAge = [];

    public static bool IsOn => Source.HasListeners();

    /// <summary>A span within the current request; null unless that is traced.</summary>
    public static Activity? Begin(string name, ActivityKind kind = ActivityKind.Internal) =>
        Running is null ? null : Source.StartActivity(name, kind);

    /// <summary>Marks a span as failed.</summary>
    /// <param name="span">The span.</param>
    /// <param name="type">A code or the name of a type. Messages can contain what people typed.</param>
    public static void Fail(this Activity span, string type) =>
        span.SetStatus(ActivityStatusCode.Error).SetTag("error.type", type);

    /// <summary>Notes the code of a refusal. Only those for which the node is at fault are failures.</summary>
    public static void Refused(this Activity span, string code)
    {
        span.SetTag("growr.refusal", code);
        if (code is Codes.Internal or Codes.Timeout)
            span.Fail(code);
    }

    /// <summary>Asks an entity, within a span if the question is part of a trace.</summary>
    internal static async Task<object> AskAsync(
        IEntityMessage message,
        TimeSpan deadline,
        Func<IEntityMessage, TimeSpan, Task<object>> ask
    )
    {
        if ((Running ?? SpanOf(message)) is not { } cause)
            return await ask(message, deadline);
        using var span = Beside($"{message.EntityId.Kind} {message.GetType().Name}", cause.Context);
        span?.SetTag("growr.organization", message.EntityId.Tenant.Value);
        Attach(message, span);
        try
        {
            var reply = await ask(message, deadline);
            if (reply is Replies.Refused refused)
                span?.Refused(refused.Refusal.Code);
            return reply;
        }
        catch (Exception fault)
        {
            span?.Fail(fault.GetType().Name);
            throw;
        }
    }

    /// <summary>Makes what a message leads to a part of a span.</summary>
    internal static void Attach(IEntityMessage message, Activity? span)
    {
        if (span is not null)
            Messages.AddOrUpdate(message, span);
    }

    internal static Activity? SpanOf(IEntityMessage message) =>
        IsOn && Messages.TryGetValue(message, out var span) ? span : null;

    /// <summary>The span in which the events of an entity are stored, up to a version.</summary>
    internal static Activity? Storing(Activity? cause, EntityId entity, long version)
    {
        if (cause is null || Beside("journal append", cause.Context) is not { } span)
            return null;
        // Before they are stored: the books can read them sooner than the entity hears of it.
        lock (Events)
        {
            Events[(entity, version)] = span.Context;
            EventsByAge.Enqueue((entity, version));
            if (EventsByAge.Count > EventsMax)
                Events.Remove(EventsByAge.Dequeue());
        }
        return span;
    }

    /// <summary>Adds one round of the books, which has just ended, to the trace of each of its events.</summary>
    internal static void Written(IReadOnlyList<StoredEvent> events, TimeSpan took)
    {
        var began = TimeProvider.System.GetUtcNow() - took;
        lock (Events)
        {
            foreach (var stored in events)
                if (Events.Remove((stored.Entity, stored.Seq), out var cause))
                    Beside("books append", cause, began)?.SetTag("growr.events", events.Count).Stop();
        }
    }

    // Background work that a request has started inherits its span for good.
    private static Activity? Running =>
        IsOn && Activity.Current is { Recorded: true, IsStopped: false } now ? now : null;

    /// <summary>A span that does not become the current one: an actor's thread goes on with other requests.</summary>
    private static Activity? Beside(string name, ActivityContext cause, DateTimeOffset began = default)
    {
        var before = Running;
        var span = Source.StartActivity(name, ActivityKind.Internal, cause, startTime: began);
        Activity.Current = before;
        return span;
    }

    // Books that are further behind are missing from the traces.
    private const int EventsMax = 10_000;
}
