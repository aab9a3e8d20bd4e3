using Growr.Hypercore;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Log;
using Growr.Hypercore.Replication;

namespace Growr.Actors.Swarm;

/// <summary>
/// Turns a session's events into messages for the connection's actor; data of one core that came together stays together. Questions
/// that need no actor are answered here.
/// </summary>
internal sealed class PeerNews(PeerSession session, TimeProvider time, PeerLine? line)
{
    // A proof's nodes, beside the block.
    private const int AnswerOverheadBytes = 1024;

    private readonly BeeAdvice _advice = new((core, body, now) => session.TrySendExtension(core, BeeHints.ExtensionName, body, now));
    private readonly List<object> _news = [];
    private readonly Dictionary<ICoreReader, List<ReceivedAnswers>> _data = [];

    /// <summary>What the peer did wrong, if it did.</summary>
    public Violation? Violation { get; private set; }

    /// <summary>The next messages, about as many as told at most.</summary>
    public IReadOnlyList<object> Collect(int newsMax)
    {
        _news.Clear();
        while (_news.Count < newsMax && session.TryPollEvent(out var @event)) Add(@event);
        line?.Calls.Drain(session.Calls);
        foreach (var (core, answers) in _data) _news.Add(Arrived(core, answers));
        _data.Clear();
        return _news;
    }

    private void Add(PeerEvent @event)
    {
        switch (@event)
        {
            case PeerEvent.Replicated { Event: ReplicationEvent.ExtensionReceived question } replicated
                when question.Name == BeeHints.ExtensionName && !_advice.Answer(replicated.Core, question, time.Now()):
                break;
            case var _ when line?.TryHear(@event) == true: break;
            case PeerEvent.Connected connected: _news.Add(new PeerStageEvents.Connected(connected.RemoteStaticKey)); break;
            case PeerEvent.CoreOpened opened: _news.Add(new PeerStageEvents.CoreOpened(opened.Core)); break;
            case PeerEvent.CoreClosed closed: _news.Add(new PeerStageEvents.CoreClosed(closed.Core, closed.WasRejected)); break;
            case PeerEvent.Replicated { Event: ReplicationEvent.DataReceived received } replicated:
                if (!_data.TryGetValue(replicated.Core, out var answers)) _data[replicated.Core] = answers = [];
                answers.Add(received.Answers);
                break;
            case PeerEvent.Replicated replicated:
                _news.Add(new PeerStageEvents.CoreNews(replicated.Core.Key, replicated.Event));
                break;
            case PeerEvent.CoreAsked asked: _news.Add(new PeerStageEvents.CoreAsked(asked.DiscoveryKey)); break;
            case PeerEvent.Violated violated: Violation = violated.Reason; break;
        }
    }

    private static PeerStageEvents.DataArrived Arrived(ICoreReader core, List<ReceivedAnswers> answers) => new(
        core, [.. answers], answers.Sum(some => some.BlocksSizeBytes + some.Count * (long)AnswerOverheadBytes));
}
