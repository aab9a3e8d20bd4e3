using System.Buffers;
using System.Collections.Concurrent;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json;
using Growr.Node.Outbound;

namespace Growr.Features.Relays;

/// <summary>
/// One WebSocket to a Nostr relay, for several callers at a time. A relay is not trusted: events are verified and
/// compared with the filter, and one that sends too much loses the connection. Null means that no answer came; a
/// method throws only when its caller cancels it.
/// </summary>
internal sealed class RelayConnection : IDisposable
{
    private readonly ClientWebSocket _socket = new() { Options = { KeepAliveTimeout = TimeSpan.FromSeconds(30) } };
    private readonly ConcurrentDictionary<Exchange, bool> _exchanges = new();
    private long _subscriptions;
    private int _unaskedMessages;

    private RelayConnection() { }

    /// <summary>How long publishing and finding may take.</summary>
    public TimeSpan Patience { get; set; } = TimeSpan.FromSeconds(15);

    public bool IsOpen => _socket.State == WebSocketState.Open;

    /// <summary>Reads a relay that an admin or a stranger names; null if the node must not connect to it.</summary>
    public static Uri? Address(string? text, OutsideWeb web) => text?.Length <= AddressCharsMax
        && text.All(letter => letter is > ' ' and <= '~')
        && Uri.TryCreate(text, UriKind.Absolute, out var relay) && web.MayOpen(relay) ? relay : null;

    /// <summary>Connects to a relay that an admin or a stranger names: only public addresses, with TLS.</summary>
    public static Task<RelayConnection?> OpenAsync(Uri relay, OutsideWeb web, CancellationToken stop) =>
        OpenAsync((socket, deadline) => web.OpenAsync(socket, relay, deadline), stop);

    /// <summary>Connects to a relay of the operator.</summary>
    public static Task<RelayConnection?> OpenAsync(Uri relay, HttpClient http, CancellationToken stop) =>
        OpenAsync((socket, deadline) => socket.ConnectAsync(relay, http, deadline), stop);

    public async Task<RelayAnswer?> PublishAsync(NostrEvent one, CancellationToken stop)
    {
        var exchange = new Exchange(one, null, "");
        return await RunAsync(exchange, Patience, stop) ? exchange.Answer : null;
    }

    /// <summary>The stored events that match, newest first.</summary>
    public async Task<IReadOnlyList<NostrEvent>?> FindAsync(NostrFilter filter, CancellationToken stop)
    {
        var exchange = new Exchange(null, filter, NextSubscription());
        return await RunAsync(exchange, Patience, stop)
            ? [.. exchange.Found.OrderByDescending(one => one.CreatedAt)]
            : null;
    }

    /// <summary>Sends a request and waits for the first match. Without one, the request may still be carried out.
    /// </summary>
    public async Task<(NostrEvent? Match, RelayAnswer? OfRelay)> AskAsync(
        NostrEvent request, NostrFilter answer, TimeSpan within, CancellationToken stop)
    {
        var exchange = new Exchange(request, answer with { Limit = 1 }, NextSubscription());
        return (await RunAsync(exchange, within, stop) ? exchange.Found[0] : null, exchange.Answer);
    }

    public void Dispose() => _socket.Dispose();

    private static async Task<RelayConnection?> OpenAsync(
        Func<ClientWebSocket, CancellationToken, Task> connect, CancellationToken stop)
    {
        var relay = new RelayConnection();
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(stop);
        deadline.CancelAfter(relay.Patience);
        try
        {
            await connect(relay._socket, deadline.Token);
            _ = Task.Run(relay.ListenAsync, CancellationToken.None);
            return relay;
        }
        catch (Exception fault) when (IsLoss(fault))
        {
            relay.Dispose();
            stop.ThrowIfCancellationRequested();
            return null;
        }
    }

    private string NextSubscription() => $"s{Interlocked.Increment(ref _subscriptions)}";

    private async Task<bool> RunAsync(Exchange exchange, TimeSpan within, CancellationToken stop)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(stop);
        deadline.CancelAfter(within);
        _exchanges[exchange] = true;
        Volatile.Write(ref _unaskedMessages, 0);
        try
        {
            foreach (var message in exchange.Opening()) await SendAsync(message, deadline.Token);
            return await exchange.Ended.Task.WaitAsync(deadline.Token);
        }
        catch (Exception fault) when (IsLoss(fault))
        {
            stop.ThrowIfCancellationRequested();
            return false;
        }
        finally
        {
            _exchanges.TryRemove(exchange, out _);
            if (exchange.Closing is { } closing && IsOpen) _ = UnsubscribeAsync(closing);
        }
    }

    private async Task UnsubscribeAsync(string closing)
    {
        using var deadline = new CancellationTokenSource(Patience);
        try { await SendAsync(closing, deadline.Token); }
        catch (Exception fault) when (IsLoss(fault)) { _socket.Abort(); }
    }

    // Each message is one frame, and the socket writes frames one at a time.
    private Task SendAsync(string message, CancellationToken stop) =>
        _socket.SendAsync(Encoding.UTF8.GetBytes(message), WebSocketMessageType.Text, endOfMessage: true, stop);

    private async Task ListenAsync()
    {
        try
        {
            while (await ReceiveAsync() is { } message)
            {
                var isAsked = false;
                foreach (var exchange in _exchanges.Keys) isAsked |= exchange.Take(message);
                if (!isAsked && Interlocked.Increment(ref _unaskedMessages) > UnaskedMessagesMax) break;
            }
        }
        finally
        {
            _socket.Abort();
            foreach (var exchange in _exchanges.Keys) exchange.Ended.TrySetResult(false);
        }
    }

    /// <returns>Null when the connection has ended, or the message is too long; empty when it is malformed.</returns>
    private async Task<JsonElement[]?> ReceiveAsync()
    {
        var bytes = new ArrayBufferWriter<byte>();
        try
        {
            for (var parts = 0; parts < PartsMax && bytes.WrittenCount <= NostrEvent.BytesMax; parts++)
            {
                var part = await _socket.ReceiveAsync(bytes.GetMemory(4096), CancellationToken.None);
                if (part.MessageType == WebSocketMessageType.Close) break;
                bytes.Advance(part.Count);
                if (!part.EndOfMessage) continue;
                return StrictJson.TryParse(bytes.WrittenSpan, NostrEvent.BytesMax, out var json)
                    && json.ValueKind == JsonValueKind.Array ? [.. json.EnumerateArray().Take(4)] : [];
            }
            return null;
        }
        catch (Exception fault) when (IsLoss(fault))
        {
            return null;
        }
    }

    private static bool IsLoss(Exception fault) =>
        fault is WebSocketException or IOException or OperationCanceledException or ObjectDisposedException;

    private const int AddressCharsMax = 200;
    private const int PartsMax = 1024;

    /// <summary>Since the last question. Notices and late answers are normal, but few.</summary>
    private const int UnaskedMessagesMax = 200;
}
