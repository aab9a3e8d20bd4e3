using System.Net;
using System.Text;
using System.Text.Json;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>
/// JSON-RPC to the operator's Bitcoin node, which may have a private address. Thread-safe. Each method throws
/// <see cref="ChainException"/> for an answer that is late, too large or not JSON-RPC.
/// </summary>
// NBitcoin's client cannot replace this. It swaps the answers of a reordered batch, and reads an empty answer as a
// spent coin.
internal sealed class BitcoinRpc(BitcoinSettings settings, HttpMessageHandler? handler = null) : IDisposable
{
    private readonly HttpClient _http = new(handler ?? new SocketsHttpHandler
    {
        UseProxy = false,
        AllowAutoRedirect = false,
        // Bitcoin Core has few threads, answers 503 when 16 requests wait, and closes idle connections after 30 s.
        MaxConnectionsPerServer = 4,
        PooledConnectionIdleTimeout = TimeSpan.FromSeconds(4),
    })
    {
        Timeout = Timeout.InfiniteTimeSpan,
        MaxResponseContentBufferSize = AnswerBytesMax,
    };

    public TimeSpan Within { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The result of a call that must succeed.</summary>
    public async Task<JsonElement> AskAsync(string method, object[] arguments, CancellationToken stop) =>
        await CallAsync(method, arguments, stop) is { Error: null } answer
            ? answer.Result
            : throw new ChainException(ChainFault.Unreadable);

    public Task<RpcAnswer> CallAsync(string method, object[] arguments, CancellationToken stop) =>
        CallAsync(method, arguments, Within, stop);

    public async Task<RpcAnswer> CallAsync(
        string method, object[] arguments, TimeSpan within, CancellationToken stop) =>
        Read(await PostAsync(Request(method, arguments, 0), within, stop));

    /// <summary>Calls one method many times in one request. The answers have the order of the calls.</summary>
    public async Task<RpcAnswer[]> CallEachAsync(string method, IEnumerable<object[]> calls, CancellationToken stop)
    {
        var requests = calls.Select((arguments, id) => Request(method, arguments, id)).ToList();
        var answers = (await PostAsync(requests, Within, stop)).Objects().OrderBy(one => one.Whole("id")).ToList();
        return answers.Count == requests.Count
            ? [.. answers.Select(Read)]
            : throw new ChainException(ChainFault.Unreadable);
    }

    public void Dispose() => _http.Dispose();

    private static object Request(string method, object[] arguments, int id) =>
        new { jsonrpc = "1.0", id, method, @params = arguments };

    private static RpcAnswer Read(JsonElement json)
    {
        var (result, error) = (json.Field("result"), json.Field("error"));
        if (error.ValueKind is JsonValueKind.Null or JsonValueKind.Undefined)
            return result.ValueKind == JsonValueKind.Undefined
                ? throw new ChainException(ChainFault.Unreadable)
                : new(result, null) { Text = result.ValueKind == JsonValueKind.String ? json.TextOf("result") : null };
        return error.Whole("code") is not RpcAnswer.WarmingUp and var code
            ? new(default, code)
            : throw new ChainException(ChainFault.Behind);
    }

    private async Task<JsonElement> PostAsync(object body, TimeSpan within, CancellationToken stop)
    {
        using var late = CancellationTokenSource.CreateLinkedTokenSource(stop);
        late.CancelAfter(within);
        using var request = new HttpRequestMessage(HttpMethod.Post, settings.Rpc) { Content = ProviderApi.Json(body) };
        if (settings.Auth is { } auth)
            request.Headers.Authorization = new("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes(auth)));
        try
        {
            // Errors of a call come with the status 404 or 500, and are read like results.
            using var answer = await _http.SendAsync(request, late.Token);
            return answer.StatusCode switch
            {
                HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden =>
                    throw new ChainException(ChainFault.Unauthorized),
                >= HttpStatusCode.BadGateway => throw new ChainException(ChainFault.Silent),
                _ => JsonElement.Parse(await answer.Content.ReadAsByteArrayAsync(late.Token)),
            };
        }
        catch (Exception fault) when (fault is JsonException
            or HttpRequestException { HttpRequestError: HttpRequestError.ConfigurationLimitExceeded })
        {
            throw new ChainException(ChainFault.Unreadable);
        }
        catch (Exception fault) when (fault is HttpRequestException or IOException or OperationCanceledException)
        {
            stop.ThrowIfCancellationRequested();
            throw new ChainException(ChainFault.Silent);
        }
    }

    // The largest block has 8 MB in hex, and the IDs of a full mempool have about 20.
    public const int AnswerBytesMax = 32 * 1024 * 1024;
}

/// <summary>The result of a call, or the code of its error.</summary>
internal sealed record RpcAnswer(JsonElement Result, int? Error)
{
    public const int Other = -1, NotFound = -5, AlreadyMined = -27, WarmingUp = -28, NoSuchMethod = -32601;

    /// <summary>The result, if it is a string.</summary>
    public string? Text { get; init; }

    public override string ToString() => $"answer {Error}";
}

internal static class RpcJson
{
    /// <exception cref="ChainException">The field is not a whole number.</exception>
    public static int Whole(this JsonElement json, string name) =>
        json.Field(name) is { ValueKind: JsonValueKind.Number } field && field.TryGetInt32(out var number)
            ? number
            : throw new ChainException(ChainFault.Unreadable);

    /// <summary>An amount that is written in BTC; null if it is missing or impossible.</summary>
    public static long? Sat(this JsonElement json, string name) =>
        json.Field(name) is { ValueKind: JsonValueKind.Number } field && field.TryGetDecimal(out var coins)
        && coins is >= 0 and <= 21_000_000
            ? (long)(coins * 100_000_000)
            : null;

    /// <exception cref="ChainException">The text is not the hash of a block or transaction.</exception>
    public static string Hash(string? text) => text is { Length: 64 } && text.All(char.IsAsciiHexDigitLower)
        ? text
        : throw new ChainException(ChainFault.Unreadable);
}
