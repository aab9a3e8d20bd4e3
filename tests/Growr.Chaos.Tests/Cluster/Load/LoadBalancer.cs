using System.Collections.Concurrent;
using System.Net.Http.Json;
using System.Net.Sockets;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>How clients reach the cluster. It knows of faults only what HTTP shows, and records every answer.</summary>
internal sealed class LoadBalancer : IAsyncDisposable
{
    public const string Policy =
        "requests go in turn to the members whose /health/ready answered within 1 s (asked every 0.5 s); a request "
        + "is sent again to the next member after 1 s without an answer, or 0.05 to 0.4 s after a retryable error; "
        + "only the measured clients keep that pace, and the others double the second up to 8 s";

    private readonly IReadOnlyList<Member> _members;
    private readonly LogFile _log;
    private readonly HttpClient _http;
    private readonly ConcurrentDictionary<Member, bool> _isReady = [];
    private readonly CancellationTokenSource _stopping = new();
    private readonly Task _watching;
    private int _requests;

    public LoadBalancer(Machine at, IReadOnlyList<Member> members, LogFile log)
    {
        (_members, _log) = (members, log);
        _http = new HttpClient(new SocketsHttpHandler
        {
            UseProxy = false,
            UseCookies = false,
            ConnectTimeout = TimeSpan.FromSeconds(2),
            ConnectCallback = (to, stop) =>
                Relay.ConnectAsync(at.OpenSocket(), to.DnsEndPoint.Host, to.DnsEndPoint.Port, stop),
        });
        _watching = Task.WhenAll(members.Select(WatchAsync));
    }

    /// <summary>While this is set, clients send nothing.</summary>
    public bool IsPaused { get; set; }

    /// <summary>How long a client waits before it asks the next member, too.</summary>
    public TimeSpan AgainAfter { get; set; } = TimeSpan.FromSeconds(30);

    public CancellationToken Stopping => _stopping.Token;

    /// <summary>Sends a request until there is an answer that is not retryable.</summary>
    /// <remarks>
    /// A client that is not measured waits longer for each copy. If all kept their pace, a slow moment would bring five
    /// copies of every request, and two cores would never again answer one before its sender has given up.
    /// </remarks>
    public async Task<Answer> AskAsync(string document, string? token, bool isMeasured)
    {
        using var answered = CancellationTokenSource.CreateLinkedTokenSource(Stopping);
        var (open, wait) = (new List<Task<Answer>>(), AgainAfter);
        for (var (turn, pause) = (Interlocked.Increment(ref _requests), 50); ; turn++)
        {
            if (!IsPaused)
                open.Add(SendAsync(Choose(turn), document, token, 5 * wait, answered.Token));
            var first = await Task.WhenAny([.. open, Task.Delay(wait, answered.Token)]);
            Stopping.ThrowIfCancellationRequested();
            if (first is not Task<Answer> attempt)
            {
                if (!isMeasured && !IsPaused && wait < WaitMax)
                    wait *= 2;
                continue;
            }
            if (await attempt is { IsRetryable: false } answer)
            {
                await answered.CancelAsync();
                return answer;
            }
            open.Remove(attempt);
            await Task.Delay(pause, Stopping);
            pause = Math.Min(2 * pause, 400);
        }
    }

    /// <summary>Sends a request once, to one member.</summary>
    public async Task<Answer> SendAsync(
        Member member, string document, string? token, TimeSpan within, CancellationToken stop = default)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, new Uri(member.Http, "/graphql"));
        request.Content = JsonContent.Create(new { query = document });
        request.Headers.Authorization = token is null ? null : new("Bearer", token);
        var sent = TimeProvider.System.GetTimestamp();
        var answer = await TryAsync(request, within, stop);
        var took = TimeProvider.System.GetElapsedTime(sent).TotalSeconds;
        _log.Write($"{member.Name} {took:0.00} s {Cut(document, 70)} => {Cut($"{answer}", 500)}");
        return answer;
    }

    /// <summary>The member whose turn it is.</summary>
    public Member Next() => Choose(Interlocked.Increment(ref _requests));

    public async Task<bool> IsReadyAsync(Member member)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(member.Http, "/health/ready"));
        var answer = await TryAsync(request, TimeSpan.FromSeconds(1), Stopping);
        if (_isReady.GetValueOrDefault(member) != (answer.Status == 200))
            _log.Write($"{member.Name} /health/ready => {answer}");
        return _isReady[member] = answer.Status == 200;
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _watching;
        _http.Dispose();
    }

    private Member Choose(int turn)
    {
        var ready = _members.Where(member => _isReady.GetValueOrDefault(member)).ToList();
        return ready.Count > 0 ? ready[turn % ready.Count] : _members[turn % _members.Count];
    }

    private async Task WatchAsync(Member member)
    {
        while (!Stopping.IsCancellationRequested)
            await Task.WhenAll(IsReadyAsync(member), Task.Delay(500));
    }

    private async Task<Answer> TryAsync(HttpRequestMessage request, TimeSpan within, CancellationToken stop)
    {
        using var late = CancellationTokenSource.CreateLinkedTokenSource(stop);
        late.CancelAfter(within);
        try
        {
            using var answer = await _http.SendAsync(request, late.Token);
            return new Answer((int)answer.StatusCode, await answer.Content.ReadAsStringAsync(), answer.Headers.Date);
        }
        catch (Exception none) when (none is HttpRequestException or OperationCanceledException or SocketException)
        {
            return new Answer(0, none.GetBaseException().Message);
        }
    }

    private static string Cut(string text, int length) => text[..Math.Min(length, text.Length)].Replace('\n', ' ');

    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(8);
}
