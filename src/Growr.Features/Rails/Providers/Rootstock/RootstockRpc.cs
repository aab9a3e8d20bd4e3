using System.Net.Http.Headers;
using System.Text.Json;
using Growr.Features.Rails.Watching;
using Growr.Node.Outbound;

namespace Growr.Features.Rails.Providers.Rootstock;

/// <summary>JSON-RPC with the operator's chain node. Each failure is a <see cref="RailTroubleException"/>.</summary>
// Nethereum's client cannot be cancelled, and accepts malformed hashes and receipts, so our checks would stay.
internal sealed class RootstockRpc : IDisposable
{
    // Above what the gas of a block can pay for, so that nobody stops the rail with a large transaction.
    public const int BytesMax = 32 << 20;

    private readonly HttpClient _http;

    public RootstockRpc(RootstockSettings settings)
    {
        _http = OperatorHttp.To(settings.Rpc!, settings.Within);
        (_http.BaseAddress, _http.MaxResponseContentBufferSize) = (settings.Rpc, BytesMax);
    }

    /// <summary>The chain has changed between two questions, or two servers answer at one address.</summary>
    public static RailTroubleException Inconsistent() =>
        new("The answers of the Rootstock node do not fit together. If this lasts, tell the operator.");

    public Task<T> AskAsync<T>(string method, object[] arguments, Func<JsonElement, T> read, CancellationToken stop) =>
        AskAsync(method, arguments,
            result => result.ValueKind == JsonValueKind.Null ? throw Inconsistent() : read(result),
            () => throw new RailTroubleException(method == "eth_getBalance"
                ? "The Rootstock node gives no earlier balances, so RBTC from contracts is not found. "
                    + "Tell the operator."
                : "The Rootstock node gives no usable answer. Tell the operator."),
            stop);

    /// <summary>Returns <paramref name="otherwise"/> for an error, or an answer that cannot be read.</summary>
    public async Task<T> AskAsync<T>(
        string method, object[] arguments, Func<JsonElement, T> read, Func<T> otherwise, CancellationToken stop)
    {
        var body = await PostAsync(new { jsonrpc = "2.0", id = 1, method, @params = arguments }, stop);
        try
        {
            using var answer = JsonDocument.Parse(body);
            return read(answer.RootElement.GetProperty("result"));
        }
        catch (Exception wrong) when (wrong is JsonException or KeyNotFoundException or InvalidOperationException
            or FormatException or OverflowException or ArgumentException)
        {
            return otherwise();
        }
    }

    public void Dispose() => _http.Dispose();

    private async Task<byte[]> PostAsync(object request, CancellationToken stop)
    {
        using var body = new ByteArrayContent(JsonSerializer.SerializeToUtf8Bytes(request));
        body.Headers.ContentType = new MediaTypeHeaderValue("application/json");
        try
        {
            using var answer = await _http.PostAsync(_http.BaseAddress, body, stop);
            return await answer.Content.ReadAsByteArrayAsync(stop);
        }
        catch (Exception fault) when (fault is HttpRequestException or IOException or InvalidDataException
            or InvalidOperationException || (fault is OperationCanceledException && !stop.IsCancellationRequested))
        {
            throw new RailTroubleException(
                "The Rootstock node is not reached, is too slow, or sends too much. Tell the operator.");
        }
    }
}
