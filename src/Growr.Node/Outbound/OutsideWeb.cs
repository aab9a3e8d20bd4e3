using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Text;
using Growr.Actors.Identity.Elsewhere;
using Growr.Node.Running;

namespace Growr.Node.Outbound;

/// <summary>
/// Asks places that others named. Nobody can make the node ask what only it reaches: it speaks TLS to public addresses alone, looked at where the connection
/// is made and not before, and takes a bounded answer within five seconds, or a little longer where something is done for it. Redirects are followed for what is published alone, and looked at like any other place. Nor is it a crowd: one place is asked by a few at a time, and the others wait.
/// </summary>
/// <param name="isLoopbackAllowed">For tests: this machine may be asked, too, and without TLS.</param>
/// <param name="atOnceMax">Connections to one place.</param>
/// <param name="isSilent">For a drill: no name is looked up, and no connection is made.</param>
internal sealed class OutsideWeb(bool isLoopbackAllowed, int atOnceMax = OutsideWeb.AtOnceMax, bool isSilent = false)
    : IPublished, IDisposable
{
    public OutsideWeb(NodeSettings node, int atOnceMax = AtOnceMax) : this(node.AsksLoopback, atOnceMax, node.IsDrill)
    {
    }

    private readonly HttpClient _http = new(HandlerOf(isLoopbackAllowed, atOnceMax, isSilent))
    { Timeout = Timeout.InfiniteTimeSpan, DefaultRequestHeaders = { { "User-Agent", OperatorHttp.UserAgent } } };

    /// <summary>For a library's own client. The caller asks <see cref="MayAsk"/>, and limits time and size.</summary>
    public HttpMessageHandler NewHandler() => HandlerOf(isLoopbackAllowed, atOnceMax, isSilent);

    private static SocketsHttpHandler HandlerOf(bool isLoopbackAllowed, int atOnceMax, bool isSilent) => new()
    {
        AllowAutoRedirect = false,
        UseProxy = false,
        UseCookies = false,
        MaxResponseHeadersLength = HeadKilobytesMax,
        PooledConnectionIdleTimeout = TimeSpan.FromSeconds(20),
        MaxConnectionsPerServer = atOnceMax,
        // Some places have only a compressed copy. What it unpacks to counts for the limit.
        AutomaticDecompression = DecompressionMethods.All,
        ConnectCallback = isSilent
            ? (_, _) => throw new HttpRequestException("A drill connects to nothing.")
            : Connecting(isLoopbackAllowed),
    };

    /// <inheritdoc/>
    public async Task<PublishedText?> ReadAsync(Uri place, int bytesMax) =>
        await AskAsync(() => new HttpRequestMessage(HttpMethod.Get, place) { Headers = { { "Accept", Wanted } } }, bytesMax) is { Status: HttpStatusCode.OK } answer ? new PublishedText(answer.Text, answer.MaxAge) : null;

    /// <summary>Asks, and follows a GET to other places.</summary>
    /// <param name="make">The request; made anew for each place.</param>
    /// <param name="bytesMax">Of the body.</param>
    /// <param name="within">How long the answer may take; five seconds unless told.</param>
    /// <returns>Null when the place may not be asked, was not reached, was slow, or said too much.</returns>
    public async Task<WebAnswer?> AskAsync(Func<HttpRequestMessage> make, int bytesMax, TimeSpan? within = null)
    {
        using var stop = new CancellationTokenSource(isLoopbackAllowed ? WithinTests : within ?? Within);
        try
        {
            Uri? next = null;
            for (var hops = 0; hops <= HopsMax; hops++)
            {
                using var request = make();
                request.RequestUri = PlaceOf(next ?? request.RequestUri!);
                if (request.RequestUri is not { } asked) return null;
                using var answer = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, stop.Token);
                if (request.Method != HttpMethod.Get || (int)answer.StatusCode is < 300 or > 399 || answer.Headers.Location is not { } location) return await ReadAsync(answer, bytesMax, stop.Token);
                next = new Uri(asked, location);
            }
            return null;
        }
        // The last two are thrown for a body that is not compressed as its head says.
        catch (Exception fault) when (fault is HttpRequestException or IOException or OperationCanceledException
            or UriFormatException or InvalidDataException or InvalidOperationException)
        {
            return null;
        }
    }

    /// <summary>Sends something, and reads only the head of the answer. A redirect is an answer like any other.
    /// </summary>
    /// <returns>Null when the place may not be asked, was not reached, or was slow.</returns>
    public async Task<(HttpStatusCode Status, RetryConditionHeaderValue? RetryAfter)?> TellAsync(
        HttpRequestMessage request, TimeSpan within, CancellationToken stop)
    {
        if ((request.RequestUri = PlaceOf(request.RequestUri!)) is null) return null;
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(stop);
        deadline.CancelAfter(within);
        try
        {
            using var answer = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, deadline.Token);
            return (answer.StatusCode, answer.Headers.RetryAfter);
        }
        catch (Exception fault) when (fault is HttpRequestException or IOException
            || (fault is OperationCanceledException && !stop.IsCancellationRequested))
        {
            return null;
        }
    }

    /// <summary>False for a place that is refused by its address alone. A name is looked at with each connection.
    /// </summary>
    public bool MayAsk(Uri place) => PlaceOf(place) is not null && (place.IsLoopback
        ? isLoopbackAllowed
        : !IPAddress.TryParse(place.IdnHost, out var address) || PublicAddress.Is(address));

    /// <summary>As <see cref="MayAsk"/>, for a WebSocket.</summary>
    public bool MayOpen(Uri place) => place is { IsAbsoluteUri: true, Scheme: "ws" or "wss" }
        && MayAsk(new UriBuilder(place) { Scheme = place.Scheme == "wss" ? "https" : "http" }.Uri);

    /// <summary>Connects a WebSocket, with the checks of a request. The caller limits time and size.</summary>
    /// <exception cref="WebSocketException">The place may not be asked, or was not reached.</exception>
    public Task OpenAsync(ClientWebSocket socket, Uri place, CancellationToken stop) => MayOpen(place)
        ? socket.ConnectAsync(place, _http, stop)
        : Task.FromException(new WebSocketException("Not a public address."));

    public void Dispose() => _http.Dispose();

    /// <summary>Where to ask: names of this machine without TLS where that is allowed, everything else with it.</summary>
    private Uri? PlaceOf(Uri place) =>
        !place.IsAbsoluteUri || place.UserInfo.Length > 0 ? null
        : isLoopbackAllowed && place.IsLoopback && (place.Scheme == Uri.UriSchemeHttps || place.Scheme == Uri.UriSchemeHttp) ? new UriBuilder(place) { Scheme = Uri.UriSchemeHttp, Port = place.Port }.Uri
        : place.Scheme == Uri.UriSchemeHttps ? place
        : null;

    private static Func<SocketsHttpConnectionContext, CancellationToken, ValueTask<Stream>> Connecting(bool isLoopbackAllowed)
    {
        var names = new NameLookUps(Dns.GetHostAddresses);
        return (wanted, stop) => ConnectAsync(wanted.DnsEndPoint, names, isLoopbackAllowed, stop);
    }

    private static async ValueTask<Stream> ConnectAsync(DnsEndPoint wanted, NameLookUps names, bool isLoopbackAllowed, CancellationToken stop)
    {
        var addresses = (await names.FindAsync(wanted.Host, stop)).Where(address => PublicAddress.Is(address) || (isLoopbackAllowed && IPAddress.IsLoopback(address))).ToArray();
        if (addresses.Length == 0) throw new HttpRequestException("Not a public address.");
        return new NetworkStream(await HostConnection.OpenAsync(addresses, wanted.Port, stop), ownsSocket: true);
    }

    private static async Task<WebAnswer?> ReadAsync(HttpResponseMessage answer, int bytesMax, CancellationToken stop)
    {
        if (answer.Content.Headers.ContentLength > bytesMax) return null;
        await using var body = await answer.Content.ReadAsStreamAsync(stop);
        using var read = new MemoryStream();
        var part = new byte[16 * 1024];
        while (await body.ReadAsync(part, stop) is > 0 and var count)
        {
            if (read.Length + count > bytesMax) return null;
            await read.WriteAsync(part.AsMemory(0, count), stop);
        }
        // Files written by hand begin with a mark or end with an empty line, which are no part of JSON or of a signed token.
        var text = Encoding.UTF8.GetString(read.GetBuffer(), 0, (int)read.Length).TrimStart('\uFEFF').Trim();
        return new WebAnswer(answer.StatusCode, text, KeptFor(answer.Headers));
    }

    /// <summary>How long an answer may still be kept: part of its time may have gone by in a copy on the way (RFC 9111, 4.2).</summary>
    private static TimeSpan? KeptFor(HttpResponseHeaders headers) => headers.CacheControl switch
    {
        { NoStore: true } or { NoCache: true } => TimeSpan.Zero,
        { MaxAge: { } whole } => headers.Age is { } gone ? whole > gone ? whole - gone : TimeSpan.Zero : whole,
        _ => null,
    };

    /// <summary>Of one place. An issuer answers in a tenth of a second: more than a hundred a second get through.</summary>
    internal const int AtOnceMax = 16;

    /// <summary>All that is read here, so that a place that has it in several forms gives the one that is understood.</summary>
    private const string Wanted = "application/statuslist+jwt, application/oauth-authz-req+jwt, application/did+json, application/json, */*;q=0.1";

    private const int HeadKilobytesMax = 16;
    private const int HopsMax = 3;
    private static readonly TimeSpan Within = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan WithinTests = TimeSpan.FromSeconds(60);
}

/// <summary>What a place answered.</summary>
internal sealed record WebAnswer(HttpStatusCode Status, string Text, TimeSpan? MaxAge)
{
    public override string ToString() => $"{Status}";
}
