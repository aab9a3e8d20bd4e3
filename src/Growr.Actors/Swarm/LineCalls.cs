using Akka.Event;
using Growr.Actors.Common;
using Growr.Hypercore;
using Growr.Hypercore.Rpc;

namespace Growr.Actors.Swarm;

/// <summary>The calls of one connection, between tasks and its <see cref="CallSession"/>.</summary>
internal sealed class LineCalls(PeerLine line)
{
    public const string Protocol = "growr/rpc";

    // Only the connection's stage uses it.
    private readonly Dictionary<ulong, OpenCall> _open = [];

    public async Task<CallAnswer> CallAsync(string method, ReadOnlyMemory<byte> json, CancellationToken stop)
    {
        stop.ThrowIfCancellationRequested();
        if (json.Length > ProtocolLimits.CallRequestBytesMax) return TooLarge;
        var call = new OpenCall();
        await using var closed = line.Closed.UnsafeRegister(End, call);
        await using var stopped = stop.UnsafeRegister(End, call);
        line.Post((session, now) => _open.Add(session.Calls.Call(method, json, now), call));
        await call.Task;
        if (call.Answer is { } given) return given;
        stop.ThrowIfCancellationRequested();
        throw new PeerLostException(line.WhyEnded ?? "The peer takes no calls. It may not be part of a network.");
    }

    public void Drain(CallSession calls)
    {
        List<Action>? due = null;
        while (calls.TryPollEvent(out var news))
            switch (news)
            {
                case CallEvent.Called call: (due ??= []).Add(() => _ = AnswerAsync(call)); break;
                case CallEvent.Answered answered when _open.Remove(answered.Id, out var call):
                    call.Answer = Read(answered);
                    (due ??= []).Add(() => End(call));
                    break;
                case CallEvent.Unanswered lost when _open.Remove(lost.Id, out var call):
                    if (lost.IsLate) line.End($"The peer gave no answer in {ProtocolLimits.CallTime.TotalSeconds} s.");
                    (due ??= []).Add(() => End(call));
                    break;
            }
        if (due is not null) ThreadPool.UnsafeQueueUserWorkItem(line.RunTogether, due, preferLocal: true);
    }

    private static void End(object? call) => ((OpenCall)call!).TrySetResult();

    private async Task AnswerAsync(CallEvent.Called call)
    {
        if (line.Network.Calls is not { } methods)
        {
            line.Dispose();
            return;
        }
        CallAnswer answer;
        try { answer = await methods.AnswerAsync(line, call.Method, call.Value); }
        catch (Exception) when (line.WhyEnded is not null) { return; }      // it was cut short, and nobody waits
        catch (Exception fault)
        {
            line.Network.Log.Error(fault, "A call of {Peer} could not be answered", line.Endpoint);
            answer = Failed;
        }
        if (answer is CallAnswer.Value { Json.Length: > ProtocolLimits.CallAnswerBytesMax }) answer = TooLarge;
        line.Post((session, _) => Write(session.Calls, call, answer));
    }

    private static void Write(CallSession calls, CallEvent.Called call, CallAnswer answer)
    {
        if (answer is CallAnswer.Value value) calls.Answer(call, value.Json.Span);
        else calls.Fail(call, answer switch
        {
            CallAnswer.Refused { Refusal: var no } => CallError.Refused(new(no.Code, no.Message, no.Field)),
            CallAnswer.UnknownMethod => CallError.UnknownMethod(call.Method),
            _ => CallError.NotDecoded("This is not JSON."),
        });
    }

    private static CallAnswer Read(CallEvent.Answered answered) => answered.Error switch
    {
        null => new CallAnswer.Value(answered.Value),
        { Code: CallError.UnknownMethodCode } => new CallAnswer.UnknownMethod(),
        { Code: CallError.NotDecodedCode } => new CallAnswer.NotDecoded(),
        { Code: CallError.RefusedCode, Cause: { Code.Length: > 0 } cause } =>
            new CallAnswer.Refused(new Refusal(cause.Code, cause.Message) { Field = cause.Context }),
        _ => Failed,
    };

    private sealed class OpenCall : TaskCompletionSource
    {
        public CallAnswer? Answer { get; set; }
    }

    private static readonly CallAnswer TooLarge =
        new CallAnswer.Refused(new Refusal(Codes.LimitExceeded, "This is too large to send to another node."));

    private static readonly CallAnswer Failed =
        new CallAnswer.Refused(new Refusal(Codes.Internal, "The node could not answer. Try again later."));
}
