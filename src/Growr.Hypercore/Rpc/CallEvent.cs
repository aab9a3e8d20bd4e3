using Growr.Hypercore.Mux;

namespace Growr.Hypercore.Rpc;

/// <summary>News from a <see cref="CallSession"/>. The bytes in it are the owner's to keep.</summary>
public abstract record CallEvent
{
    private CallEvent() { }

    /// <summary>The peer calls. The owner answers each call exactly once.</summary>
    /// <param name="Method">As the peer wrote it.</param>
    /// <param name="Value">Empty also when the peer sent something other than one string.</param>
    public sealed record Called(string Method, ReadOnlyMemory<byte> Value) : CallEvent
    {
        internal ulong Id { get; init; }

        internal MuxChannel? Channel { get; init; }
    }

    /// <summary>The peer has answered a call of ours, with a value or else with an error.</summary>
    public sealed record Answered(ulong Id, ReadOnlyMemory<byte> Value, CallError? Error) : CallEvent;

    /// <summary>A call of ours gets no answer: its time has passed, or else the peer takes no calls.</summary>
    public sealed record Unanswered(ulong Id, bool IsLate) : CallEvent;
}
