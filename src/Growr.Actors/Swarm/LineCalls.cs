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
    private readonly Dictionary<ulong, TaskCompletionSource<CallAnswer?>> _open = [];

    public async Task<CallAnswer> CallAsync(string method, ReadOnlyMemory<byte> json, CancellationToken stop)
    {
        stop.ThrowIfCancellationRequested();
        if (json.Length > ProtocolLimits.CallRequestBytesMax) return TooLarge;
        var answer = new TaskCompletionSource<CallAnswer?>(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var closed = line.Closed.UnsafeRegister(GiveUp, answer);
        await using var stopped = stop.UnsafeRegister(GiveUp, answer);
        line.Post((session, now) => _open.Add(session.Calls.Call(method, json, now), answer));
        if (await answer.Task is { } given) return given;
        stop.ThrowIfCancellationRequested();
        throw new PeerLostException(line.WhyEnded ?? "The peer takes no calls. It may not be part of a network.");

        static void GiveUp(object? answer) => ((TaskCompletionSource<CallAnswer?>)answer!).TrySetResult(null);
    }

    public void Drain(CallSession calls)
    {
        while (calls.TryPollEvent(out var news))
            switch (news)
            {
                case CallEvent.Called call:
                    ThreadPool.UnsafeQueueUserWorkItem(one => _ = AnswerAsync(one), call, preferLocal: false);
                    break;
                case CallEvent.Answered answered when _open.Remove(answered.Id, out var waiting):
                    waiting.TrySetResult(Read(answered));
                    break;
                case CallEvent.Unanswered lost when _open.Remove(lost.Id, out var waiting):
                    if (lost.IsLate) line.End($"The peer gave no answer in {ProtocolLimits.CallTime.TotalSeconds} s.");
                    waiting.TrySetResult(null);
                    break;
            }
    }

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

    private static readonly CallAnswer TooLarge =
        new CallAnswer.Refused(new Refusal(Codes.LimitExceeded, "This is too large to send to another node."));

    private static readonly CallAnswer Failed =
        new CallAnswer.Refused(new Refusal(Codes.Internal, "The node could not answer. Try again later."));
}
