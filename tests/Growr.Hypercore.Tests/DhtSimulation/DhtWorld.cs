using System.Buffers;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Datagrams;
using Growr.Hypercore.DhtRpc;
using Growr.Hypercore.Tests.Simulation;

namespace Growr.Hypercore.Tests.DhtSimulation;

/// <summary>
/// A network of nodes that come and go, some of them liars, somebody who sends requests in another's name, and a clock that jumps to
/// whatever is due: one thread, and everything follows from the seed. Faults stop after a while (the liars stay); then whoever looks
/// up a topic must find all who announce it.
/// </summary>
internal sealed class DhtWorld
{
    private const int StepsAtOneMomentMax = 100_000;
    private const int Size = 200;
    private const int GonePercentMax = 25;
    private const int HonestBeginning = 8;
    private static readonly Instant Start = new(10_000_000);
    private static readonly TimeSpan JoinTime = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan FaultTime = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan HealTime = TimeSpan.FromSeconds(100);
    private static readonly TimeSpan QueryTimeMax = TimeSpan.FromSeconds(60);

    private readonly DhtNetwork _network;
    private readonly DhtTally _tally;
    private readonly Queue<string>? _trace;
    private readonly List<DhtMember> _members = [];
    private readonly PriorityQueue<Action, (Instant At, ulong Order)> _script = new();
    private readonly PriorityQueue<DhtMember, (Instant At, ulong Order)> _due = new();
    private readonly Dictionary<Bytes32, List<DhtMember>> _announcers = [];
    private readonly Dictionary<DhtMember, long> _reflected = [];
    private readonly List<UdpAddress> _bootstrap = [];
    private readonly int _liarPercent;
    private int _forgedBytes;
    private ulong _order;
    private uint _lastNumber;

    public DhtWorld(ulong seed, DhtTally tally, bool isTraced)
    {
        (Random, _tally) = (new SeededRandom(seed), tally);
        if (isTraced) _trace = new Queue<string>();
        _network = new DhtNetwork(Random.Branch());
        _liarPercent = Random.Pick([0, 0, 5, 15]);
        Victim = new UdpAddress(0x01010101, 53);
    }

    public SeededRandom Random { get; }

    public Instant Now { get; private set; } = Start;

    public IReadOnlyList<UdpAddress> Bootstrap => _bootstrap;

    /// <summary>Somebody who has no part in the network.</summary>
    public UdpAddress Victim { get; }

    public string Told => _trace is null ? "" : string.Join('\n', _trace);

    public void Run()
    {
        Build();
        RunTo(Start + JoinTime);
        Disturb();
        RunTo(Start + JoinTime + FaultTime);
        Calm();
        RunTo(Now + HealTime);
        Prove();
        CheckTables();
        Tell();
    }

    public void Require(bool condition, string otherwise)
    {
        if (!condition) throw Failure(otherwise);
    }

    /// <summary>A node sends something.</summary>
    public void Sent(DhtMember member, UdpAddress from, UdpAddress to, ReadOnlySpan<byte> datagram)
    {
        if (datagram.Length > ProtocolLimits.DatagramBytesMax) throw Failure($"{member} sends {datagram.Length} bytes");
        if (to.Host == Victim.Host && datagram[0] == RpcReplyMessage.Type) Reflected(member, datagram.Length);
        else _network.Carry(from, to, datagram, Now);
    }

    /// <summary>Whom a liar names to lead others to his like.</summary>
    public UdpAddress[] Liars() => [.. _members.Where(member => member.IsLiar).Take(ProtocolLimits.RpcCloserNodesMax).Select(member => member.Server)];

    private SimulationException Failure(string what) => new($"at {(Now - Start).TotalSeconds:0.000} s: {what}");

    private void Build()
    {
        for (var i = Random.Between(1, 2); i > 0; i--)
        {
            var first = Join(RpcNodeMode.Adaptive, isFirst: true, isLiar: false);
            _bootstrap.Add(first.Server);
        }
        for (var i = _members.Count; i < Size; i++) At(JoinTime * 0.6, () => JoinAny());
    }

    private void JoinAny()
    {
        var mode = Random.Chance(80) ? RpcNodeMode.Persistent : Random.Chance(70) ? RpcNodeMode.Adaptive : RpcNodeMode.Ephemeral;
        // Who knows only three nodes believes none of them alone: one liar there keeps everybody from learning their own address.
        var mayLie = mode == RpcNodeMode.Persistent && _members.Count >= HonestBeginning;
        Join(mode, isFirst: false, isLiar: mayLie && Random.Chance(_liarPercent));
    }

    private DhtMember Join(RpcNodeMode mode, bool isFirst, bool isLiar)
    {
        UdpAddress server;
        do server = new UdpAddress(0x0a000000 | (uint)Random.Next(1 << 20), (ushort)(1000 + 2 * Random.Next(30_000))); while (_network.IsTaken(server));
        var isFirewalled = mode != RpcNodeMode.Persistent && !isFirst && Random.Chance(60);
        var member = new DhtMember(this, ++_lastNumber, server, mode, isFirewalled, isFirst, isLiar ? new DhtLies(Random.Branch()) : null, Now);
        _members.Add(member);
        _network.Join(member);
        (_tally.Nodes, _tally.Liars) = (_tally.Nodes + 1, _tally.Liars + (isLiar ? 1 : 0));
        Trace($"{member} joins as {mode}{(isFirewalled ? " behind a firewall" : "")}");
        member.Node.Start(Now);
        Note(member);
        return member;
    }

    private void Disturb()
    {
        _network.LossPercent = Random.Pick([0, 2, 10, 20]);
        _network.TwicePercent = Random.Pick([0, 1, 10]);
        _network.LatencyMsMax = Random.Pick([20, 100, 600]);
        foreach (var topic in Enumerable.Range(0, 1 + Size / 10)) AddTopic((byte)topic);
        for (var i = Size * Random.Pick([0, 10, 30]) / 100; i > 0; i--)
        {
            At(FaultTime, LeaveAny);
            At(FaultTime, JoinAny);
        }
        if (Random.Chance(40))
        {
            _tally.Cuts++;
            var (from, length) = (FaultTime * 0.3, TimeSpan.FromSeconds(Random.Between(5, 30)));
            AtExactly(Now + from, () => _network.IsCut = true);
            AtExactly(Now + from + length, () => _network.IsCut = false);
        }
        if (Random.Chance(40)) At(FaultTime, Flood);
        if (Random.Chance(30)) At(FaultTime, Crowd);
        for (var i = Random.Next(4); i > 0; i--) At(FaultTime * 0.6, FallAsleep);
        for (var i = 0; i < 3; i++) At(FaultTime * 0.5, ComeLate);
        for (var i = 0; i < 5; i++) At(FaultTime, () => LookUp(Random.Pick([.. _announcers.Keys]), isProof: false));
    }

    private void AddTopic(byte topic)
    {
        var target = new Bytes32(Random.Bytes(Bytes32.Size));
        _announcers.Add(target, []);
        for (var i = 1 + topic % 3; i > 0; i--) At(FaultTime, () => Announce(target, Random.Pick(_members)));
    }

    private void Announce(Bytes32 target, DhtMember member)
    {
        if (!_announcers[target].Contains(member)) _announcers[target].Add(member);
        Trace($"{member} announces {target.ToHex()[..8]}");
        var started = Now;
        member.Announce(target, result => Require(Now - started <= QueryTimeMax, $"{member} announced for {(Now - started).TotalSeconds} s"), Now);
        Note(member);
        _tally.Announced++;
    }

    /// <summary>Somebody leaves without a word; who announced something elsewhere is not missed there.</summary>
    private void LeaveAny()
    {
        var member = _members[Random.Next(_members.Count)];
        if (_bootstrap.Contains(member.Server)) return;
        Trace($"{member} leaves");
        _members.Remove(member);
        _network.Leave(member);
        foreach (var announcers in _announcers.Values) announcers.Remove(member);
        _tally.Left++;
    }

    /// <summary>A machine is suspended for a while: nothing runs there, and what is sent to it is lost.</summary>
    private void FallAsleep()
    {
        var member = Random.Pick(_members);
        if (member.IsAsleep || _bootstrap.Contains(member.Server)) return;
        Trace($"{member} falls asleep");
        member.IsAsleep = true;
        AtExactly(Now + TimeSpan.FromSeconds(Random.Between(1, 35)), () =>
        {
            Trace($"{member} wakes up");
            member.IsAsleep = false;
            if (!_network.IsTaken(member.Server)) return;
            _tally.Slept++;
            member.Node.Advance(Now);
            Note(member);
        });
    }

    /// <summary>Requests in the name of somebody who has no part in this.</summary>
    private void Flood()
    {
        var member = Random.Pick(_members);
        var output = new ArrayBufferWriter<byte>();
        for (var i = 0; i < 1000; i++)
        {
            output.ResetWrittenCount();
            new RpcRequestMessage { Tid = (ushort)i, Command = (ulong)Random.Next(4), IsInternal = Random.Chance(30), Target = new Bytes32(Random.Bytes(Bytes32.Size)) }.Write(output);
            _forgedBytes = output.WrittenCount;
            member.Node.Receive(new SocketId(0), Victim, output.WrittenSpan, Now);
        }
        Note(member);
    }

    /// <summary>Nodes that do not exist say to a node that they are there.</summary>
    private void Crowd()
    {
        var member = Random.Pick(_members);
        var output = new ArrayBufferWriter<byte>();
        for (var i = 0; i < 300; i++)
        {
            var invented = new UdpAddress(0x0e000000 | (uint)Random.Next(1 << 20), 1);
            output.ResetWrittenCount();
            new RpcRequestMessage { Id = RpcNodeId.Of(invented), IsInternal = true, Command = RpcInternalCommand.Ping }.Write(output);
            member.Node.Receive(new SocketId(0), invented, output.WrittenSpan, Now);
        }
        var gone = member.Node.Latest(int.MaxValue).Count(address => address.Host >> 24 == 0x0e);
        Require(gone <= ProtocolLimits.RpcChecksMax, $"{member} believes {gone} invented nodes");
        Note(member);
    }

    /// <summary>Somebody gives a token back when it is too old.</summary>
    private void ComeLate()
    {
        var (late, other, target) = (Random.Pick(_members), Random.Pick(_members), new Bytes32(Random.Bytes(Bytes32.Size)));
        var at = other.Server;
        if (late == other || other.IsLiar) return;
        late.Ask(DhtMember.Get, at, target, null, (in RpcOutcome outcome) =>
        {
            if (outcome.Token is not { } token) return;
            AtExactly(Now + TimeSpan.FromMilliseconds(Random.Between(15_000, 40_000)), () =>
            {
                late.Ask(DhtMember.Store, at, target, token, Refused, Now);
                Note(late);
            });
        }, Now);
        Note(late);

        void Refused(in RpcOutcome outcome)
        {
            if (outcome.IsTimeout) return;
            _tally.CameLate++;
            Require(outcome.Error != 0, $"{late} stored something at {at} with a token of long ago");
        }
    }

    private void Reflected(DhtMember member, int bytes)
    {
        if (member.IsLiar) return;
        var excess = _reflected[member] = _reflected.GetValueOrDefault(member) + Math.Max(0, bytes - _forgedBytes);
        _tally.ReflectedMost = Math.Max(_tally.ReflectedMost, excess);
        // There is one flood, and it is over before anything of the allowance comes back.
        Require(excess <= ProtocolLimits.RpcUnprovenBytesMax, $"{member} sent {excess} bytes too many to somebody who never asked");
    }

    private void Calm()
    {
        Trace("faults stop");
        (_network.LossPercent, _network.TwicePercent, _network.LatencyMsMax, _network.IsCut) = (0, 0, 60, false);
    }

    /// <summary>Announcers say it again, as they do from time to time; then anybody must find all of them.</summary>
    private void Prove()
    {
        foreach (var (target, announcers) in _announcers)
            foreach (var member in announcers) Announce(target, member);
        RunTo(Now + QueryTimeMax);
        var lookups = 0;
        foreach (var target in _announcers.Keys)
            for (var i = 0; i < 2; i++) lookups += LookUp(target, isProof: true) ? 1 : 0;
        var before = _tally.LookedUp;
        RunTo(Now + QueryTimeMax);
        Require(_tally.LookedUp - before == lookups, $"{lookups - (_tally.LookedUp - before)} lookups did not end");
    }

    private bool LookUp(Bytes32 target, bool isProof)
    {
        var member = Random.Pick(_members);
        member.LookUp(target, (found, result) =>
        {
            if (!isProof) return;
            foreach (var announcer in _announcers[target])
                Require(found.Contains(announcer.Number), $"{member} does not find that {announcer} announces {target.ToHex()[..8]}: {result.Replies} replies, {result.Failures} failures, {member.Node.NodeCount} known");
            var hops = result.Closest.Count == 0 ? 0 : result.Closest.Max(reply => reply.Hops);
            _tally.Found(hops, result.Replies + result.Failures);
        }, Now);
        Note(member);
        return true;
    }

    /// <summary>Nobody stays in a table who is not there.</summary>
    private void CheckTables()
    {
        RunTo(Now + TimeSpan.FromSeconds(1));
        foreach (var member in _members)
        {
            Require(member.Node.IsBootstrapped, $"{member} never found out where it is");
            Require(member.Node.RequestsCount < 200, $"{member} has {member.Node.RequestsCount} requests open");
            Require(member.Node.NodeCount > 0, $"{member} knows nobody");
        }
        var known = _members.SelectMany(member => member.Node.Latest(int.MaxValue)).ToArray();
        var gone = known.Count(address => !_network.IsTaken(address));
        (_tally.Known, _tally.Gone) = (_tally.Known + known.Length, _tally.Gone + gone);
        Require(gone <= known.Length * GonePercentMax / 100, $"{gone} of {known.Length} entries of tables are of nodes that have gone");
    }

    private void Tell()
    {
        _tally.Datagrams += _network.Delivered;
        _tally.NodesMost = Math.Max(_tally.NodesMost, _members.Count);
    }

    private void At(TimeSpan within, Action action) => AtExactly(Now + within * (Random.Next(10_000) / 10_000.0), action);

    private void AtExactly(Instant at, Action action) => _script.Enqueue(action, (at, ++_order));

    private void RunTo(Instant end)
    {
        while (Now < end) Advance(end);
    }

    /// <summary>Everything that is due now, then on to what is due next.</summary>
    private void Advance(Instant end)
    {
        for (var steps = 0; Step(); steps++) Require(steps < StepsAtOneMomentMax, "time stands still");
        var next = end;
        if (_network.NextDue is { } due && due < next) next = due;
        if (_due.TryPeek(out _, out var noted) && noted.At < next) next = noted.At;
        if (_script.TryPeek(out _, out var planned) && planned.At < next) next = planned.At;
        Now = next > Now ? next : new Instant(Now.Milliseconds + 1);
    }

    private bool Step()
    {
        if (_script.TryPeek(out var action, out var planned) && planned.At <= Now)
        {
            _script.Dequeue();
            action();
            return true;
        }
        if (_network.TryDeliver(Now, out var hearer))
        {
            if (hearer is not null) Note(hearer);
            return true;
        }
        if (!_due.TryPeek(out var member, out var noted) || noted.At > Now) return false;
        _due.Dequeue();
        if (member.Noted != noted.At) return true;
        member.Noted = null;
        if (member.IsAsleep || !_network.IsTaken(member.Server)) return true;
        member.Node.Advance(Now);
        if (member.Node.NextDeadline <= Now) throw Failure($"{member} is not done with what was due");
        Note(member);
        return true;
    }

    private void Note(DhtMember member)
    {
        if (member.Node.NextDeadline is not { } deadline || member.Noted <= deadline) return;
        member.Noted = deadline;
        _due.Enqueue(member, (deadline, ++_order));
    }

    private void Trace(string line)
    {
        if (_trace is null) return;
        _trace.Enqueue($"{(Now - Start).TotalSeconds,9:0.000} {line}");
        if (_trace.Count > 200) _trace.Dequeue();
    }
}
