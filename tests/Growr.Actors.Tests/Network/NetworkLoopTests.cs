using System.IO.Pipelines;
using Growr.Actors.Network;
using Growr.Hypercore;
using Growr.Hypercore.Datagrams;
using Growr.Hypercore.Udx;

namespace Growr.Actors.Tests.Network;

public sealed class NetworkLoopTests
{
    private const int Bytes = 3_000_000;
    private static readonly UdpAddress Local = new(0x7f000001, 0);

    public static TheoryData<bool> BothKinds => LinuxDatagrams.IsSupported ? [true, false] : [false];

    [Theory]
    [MemberData(nameof(BothKinds))]
    public async Task Bytes_arrive_both_ways_at_once_and_both_ends_close(bool isFast)
    {
        using var pair = await LoopPair.OpenAsync(isFast);
        var (toB, toA) = (SendAsync(pair.A, 1), SendAsync(pair.B, 2));
        Assert.Equal((Sum(1), Sum(2)), (await ReceiveAsync(pair.B.Input), await ReceiveAsync(pair.A.Input)));
        await Task.WhenAll(toA, toB);
        Assert.Equal((UdxCloseReason.Ended, UdxCloseReason.Ended), (await pair.A.Closed, await pair.B.Closed));
    }

    [Theory]
    [MemberData(nameof(BothKinds))]
    public async Task A_stream_that_is_given_up_breaks_at_the_other_end(bool isFast)
    {
        using var pair = await LoopPair.OpenAsync(isFast);
        await pair.A.Output.WriteAsync(new byte[10]);
        await SeeAsync(pair.B.Input, 10);
        pair.A.Destroy();
        Assert.Equal(UdxCloseReason.Destroyed, await pair.A.Closed);
        await Assert.ThrowsAsync<StreamOverException>(async () => await pair.B.Input.ReadAtLeastAsync(11));
        await Assert.ThrowsAsync<StreamOverException>(() => ReceiveAsync(pair.A.Input));
    }

    [Theory, Slow]
    [MemberData(nameof(BothKinds))]
    public async Task A_reader_that_does_not_read_holds_up_the_writer(bool isFast)
    {
        using var pair = await LoopPair.OpenAsync(isFast, receiveWindowBytes: 100_000);
        var written = 0L;
        Task<FlushResult> flush;
        do
        {
            flush = pair.A.Output.WriteAsync(new byte[10_000]).AsTask();
            written += 10_000;
            // Until the window is full, a write that waits only means that the machine is busy.
            if (written < 100_000) await flush.WaitAsync(Wait.Patience);
            else if (!flush.IsCompleted) await Task.WhenAny(flush, Task.Delay(500));
        }
        while (flush.IsCompleted);
        Assert.InRange(written, 100_000, 3_000_000);
        var read = 0L;
        while (read < written)
        {
            var result = await pair.B.Input.ReadAsync();
            read += result.Buffer.Length;
            pair.B.Input.AdvanceTo(result.Buffer.End);
        }
        Assert.Equal(written, read);
    }

    [Fact]
    public async Task An_end_with_a_fault_does_not_pass_for_a_good_end()
    {
        using var pair = await LoopPair.OpenAsync(isFast: LinuxDatagrams.IsSupported);
        await pair.A.Output.WriteAsync(new byte[10]);
        await SeeAsync(pair.B.Input, 10);
        await pair.A.Output.CompleteAsync(new InvalidOperationException("the source broke"));
        Assert.Equal(UdxCloseReason.Destroyed, await pair.A.Closed);
        await Assert.ThrowsAsync<StreamOverException>(async () => await pair.B.Input.ReadAtLeastAsync(11));
    }

    [Theory]
    [MemberData(nameof(BothKinds))]
    public async Task Another_machine_gets_the_datagrams_that_no_stream_takes_and_its_deadlines(bool isFast)
    {
        using var loop = LoopPair.Loop(isFast);
        var machine = new Recorder();
        var (first, second) = await loop.AskAsync(() =>
        {
            loop.Add(machine);
            var (one, two) = (loop.Open(Local), loop.Open(Local));
            machine.Deadline = loop.Now + TimeSpan.FromMilliseconds(20);
            loop.Send(one, loop.LocalAddress(two), [0x03, 1, 2, 3], ttl: 5);
            loop.Send(one, loop.LocalAddress(two), [0x03, 1, 2, 3]);
            return (loop.LocalAddress(one), two);
        });
        Assert.Equal((second, first, "03010203"), await machine.Received.Task);
        var (asked, came) = await machine.Due.Task;
        Assert.InRange((came - asked).TotalMilliseconds, 0, 5000);
    }

    [Fact]
    public async Task A_machine_that_throws_ends_the_loop_and_breaks_its_streams()
    {
        using var pair = await LoopPair.OpenAsync(isFast: LinuxDatagrams.IsSupported);
        pair.LoopA.Post(() => throw new InvalidOperationException("a fault of ours"));
        await Assert.ThrowsAsync<InvalidOperationException>(() => pair.LoopA.Completion);
        await Assert.ThrowsAsync<InvalidOperationException>(() => ReceiveAsync(pair.A.Input));
        await Assert.ThrowsAsync<IOException>(() => pair.LoopA.AskAsync(() => 1));
    }

    [Theory]
    [MemberData(nameof(BothKinds))]
    public async Task A_closed_socket_is_silent_and_its_address_free(bool isFast)
    {
        using var loop = LoopPair.Loop(isFast);
        await loop.AskAsync(() =>
        {
            var socket = loop.Open(Local);
            var address = loop.LocalAddress(socket);
            loop.Close(socket);
            loop.Send(socket, address, [1]);
            Assert.NotEqual(socket, loop.Open(address));
            return 0;
        });
    }

    /// <summary>Waits for bytes and leaves them there.</summary>
    private static async Task SeeAsync(PipeReader input, int count)
    {
        var seen = (await input.ReadAtLeastAsync(count)).Buffer;
        input.AdvanceTo(seen.Start, seen.End);
    }

    private static async Task SendAsync(UdxConnection connection, int salt)
    {
        var chunk = new byte[50_000];
        for (var sent = 0; sent < Bytes; sent += chunk.Length)
        {
            for (var i = 0; i < chunk.Length; i++) chunk[i] = Byte(sent + i, salt);
            await connection.Output.WriteAsync(chunk);
        }
        await connection.Output.CompleteAsync();
    }

    private static async Task<(long Length, long Sum)> ReceiveAsync(PipeReader reader)
    {
        var (length, sum) = (0L, 0L);
        while (true)
        {
            var result = await reader.ReadAsync();
            foreach (var piece in result.Buffer)
                foreach (var value in piece.Span) sum = unchecked((sum * 31) + value + length++);
            reader.AdvanceTo(result.Buffer.End);
            if (result.IsCompleted) return (length, sum);
        }
    }

    private static (long Length, long Sum) Sum(int salt)
    {
        var sum = 0L;
        for (var i = 0; i < Bytes; i++) sum = unchecked((sum * 31) + Byte(i, salt) + i);
        return (Bytes, sum);
    }

    private static byte Byte(int place, int salt) => (byte)((place * salt) + (place >> 8));

    private sealed class Recorder : IDatagramMachine
    {
        public TaskCompletionSource<(SocketId Socket, UdpAddress From, string Datagram)> Received { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource<(Instant Asked, Instant Came)> Due { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Instant? Deadline { get; set; }

        public Instant? NextDeadline => Deadline;

        public bool Receive(SocketId socket, UdpAddress from, ReadOnlySpan<byte> datagram, Instant now) =>
            Received.TrySetResult((socket, from, Convert.ToHexStringLower(datagram)));

        public void Advance(Instant now)
        {
            if (Deadline is not { } deadline || now < deadline) return;
            Due.TrySetResult((deadline, now));
            Deadline = null;
        }
    }
}
