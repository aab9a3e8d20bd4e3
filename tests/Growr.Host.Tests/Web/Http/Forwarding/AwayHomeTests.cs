using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Http;
using Growr.Web.Http.Forwarding;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Tests.Web.Http.Forwarding;

/// <summary>A member whose clients ask for organizations that live on homes with which something is wrong.</summary>
public sealed class AwayHomeTests(AwayHomeTests.Member member) : IClassFixture<AwayHomeTests.Member>
{
    private static readonly IPEndPoint Any = new(IPAddress.Loopback, 0);
    private static readonly HttpClient Http = new();

    private readonly SetHomes _homes = new();

    [Fact]
    public async Task The_home_is_told_who_asks_whatever_a_client_claims()
    {
        await using var home = await HomeAsync(http =>
        {
            var trace = TakenIn.Read(http);
            return http.Response.WriteAsync($"{http.Connection.RemoteIpAddress} {http.Request.Host} {trace}");
        });
        await using var api = await StartAsync(home.Address);
        using var request = Request(api, "/graphql", new StringContent("{}"));
        request.Headers.Add("X-Forwarded-For", "203.0.113.9");
        request.Headers.Add("X-Forwarded-Host", "forged.example");
        request.Headers.Add("X-Request-Id", "forged");
        using var answer = await Http.SendAsync(request);
        var seen = (await answer.Content.ReadAsStringAsync()).Split(' ');
        Assert.Equal(["127.0.0.1", api.Endpoint.Authority], seen[..2]);
        Assert.NotEqual("forged", seen[2]);
    }

    [Fact]
    public async Task A_home_that_has_moved_is_looked_for_and_gets_the_whole_request()
    {
        await using var former = await HomeAsync(http =>
        {
            http.Response.StatusCode = StatusCodes.Status421MisdirectedRequest;
            return http.Response.WriteAsync("not here");
        });
        await using var home = await HomeAsync(EchoAsync);
        await using var api = await StartAsync(former.Address);
        _homes.WhenForgotten = () => _homes.Home = home.Address;
        Assert.Equal("""{"query":"{ a }"}""", await AskAsync(api, """{"query":"{ a }"}"""));
        Assert.Equal(1, _homes.Forgotten);
    }

    [Fact, Slow]
    public async Task A_frozen_home_is_given_up_and_the_next_one_gets_the_whole_request()
    {
        // The system still takes connections and bytes for a process that has stopped.
        using var frozen = new TcpListener(Any);
        frozen.Start();
        await using var home = await HomeAsync(EchoAsync);
        await using var api = await StartAsync(new Uri($"http://{frozen.LocalEndpoint}"));
        _homes.WhenForgotten = () => _homes.Home = home.Address;
        Assert.Equal("{}", await AskAsync(api, "{}").WaitAsync(TimeSpan.FromSeconds(30)));
    }

    [Fact]
    public async Task A_home_that_is_away_gets_the_whole_request_when_it_is_back()
    {
        var port = FreePort.Find();
        await using var api = await StartAsync(new Uri($"http://127.0.0.1:{port}"));
        var isTried = new TaskCompletionSource();
        _homes.WhenForgotten = () => isTried.TrySetResult();
        var answer = AskAsync(api, """{"query":"{ a }"}""");
        await isTried.Task;
        await using var home = await HomeAsync(EchoAsync, port);
        Assert.Equal("""{"query":"{ a }"}""", await answer);
    }

    [Fact]
    public async Task An_organization_that_moves_here_meanwhile_is_answered_here()
    {
        await using var api = await StartAsync(new Uri($"http://127.0.0.1:{FreePort.Find()}"));
        _homes.WhenForgotten = () => _homes.Home = null;
        using var request = Request(api, "/graphql", JsonContent.Create(new { query = new string('x', 300_000) }));
        request.Headers.ExpectContinue = true;
        using var answer = await Http.SendAsync(request);
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, answer.StatusCode);
        Assert.Equal(["nosniff"], answer.Headers.GetValues("X-Content-Type-Options"));
        Assert.Single(answer.Headers.GetValues("X-Request-Id"));
    }

    [Fact]
    public async Task Clients_do_not_notice_that_a_home_is_stopped_and_started_again()
    {
        var port = FreePort.Find();
        var home = await HomeAsync(EchoAsync, port);
        await using var api = await StartAsync(home.Address);
        var isOver = false;
        var clients = Enumerable.Range(0, 8).Select(_ => Task.Run(AskOnAsync)).ToList();
        for (var i = 0; i < 3; i++)
        {
            var before = _homes.Forgotten;
            await home.DisposeAsync();
            await Wait.UntilAsync(() => _homes.Forgotten > before);
            home = await HomeAsync(EchoAsync, port);
        }
        isOver = true;
        await Task.WhenAll(clients);
        await home.DisposeAsync();

        async Task AskOnAsync()
        {
            for (var asked = 0; !Volatile.Read(ref isOver); asked++)
                Assert.Equal($"{asked}", await AskAsync(api, $"{asked}"));
        }
    }

    [Theory]
    [InlineData(true, "/graphql", "application/json", HttpStatusCode.OK)]
    [InlineData(false, "/graphql", "application/json", HttpStatusCode.OK)]
    [InlineData(true, "/graphql", "text/event-stream", HttpStatusCode.ServiceUnavailable)]
    [InlineData(true, "/statements", "application/json", HttpStatusCode.ServiceUnavailable)]
    public async Task Who_waits_too_long_is_told_to_ask_again(
        bool isKnown,
        string path,
        string accept,
        HttpStatusCode status
    )
    {
        _homes.IsKnown = isKnown;
        await using var api = await StartAsync(
            new Uri($"http://127.0.0.1:{FreePort.Find()}"),
            TimeSpan.FromMilliseconds(200)
        );
        using var request = Request(api, path, JsonContent.Create(new { query = "{ me { id } }" }));
        request.Headers.Accept.ParseAdd(accept);
        using var answer = await Http.SendAsync(request);
        Assert.Equal(status, answer.StatusCode);
        await AssertTimeoutAsync(answer);
        // On a busy machine the first try uses up the time.
        Assert.NotEqual(0, _homes.Forgotten);
    }

    [Theory]
    [InlineData(true, "/graphql", "application/json")]
    [InlineData(false, "/graphql", "application/json")]
    [InlineData(true, "/graphql", "text/event-stream")]
    [InlineData(true, "/statements", "application/json")]
    public async Task A_home_is_looked_for_again_while_there_is_time(bool isKnown, string path, string accept)
    {
        await using var home = await HomeAsync(EchoAsync);
        await using var api = await StartAsync(new Uri($"http://127.0.0.1:{FreePort.Find()}"));
        _homes.IsKnown = isKnown;
        _homes.WhenForgotten = () => (_homes.IsKnown, _homes.Home) = (true, home.Address);
        using var request = Request(api, path, new StringContent("{}"));
        request.Headers.Accept.ParseAdd(accept);
        using var answer = await Http.SendAsync(request);
        Assert.Equal("{}", await answer.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task A_member_that_is_cut_off_does_not_answer_the_public_either()
    {
        _homes.IsCurrent = false;
        await using var api = await StartAsync(new Uri($"http://127.0.0.1:{FreePort.Find()}"));
        using var answer = await Http.PostAsJsonAsync(api.Endpoint, new { query = "{ __typename }" });
        await AssertTimeoutAsync(answer);
    }

    [Fact]
    public async Task What_a_home_may_have_done_is_not_sent_again()
    {
        var bodies = new ConcurrentQueue<string>();
        await using var home = await HomeAsync(async http =>
        {
            using var body = new StreamReader(http.Request.Body);
            bodies.Enqueue(await body.ReadToEndAsync());
            http.Abort();
        });
        await using var api = await StartAsync(home.Address);
        using var answer = await Http.SendAsync(Request(api, "/graphql", JsonContent.Create(new { query = "{ a }" })));
        await AssertTimeoutAsync(answer);
        Assert.Single(bodies);
    }

    [Fact]
    public async Task A_home_that_ends_before_it_reads_has_done_nothing()
    {
        var asked = 0;
        await using var home = await HomeAsync(http =>
        {
            if (Interlocked.Increment(ref asked) > 1)
                return EchoAsync(http);
            http.Abort();
            return Task.CompletedTask;
        });
        await using var api = await StartAsync(home.Address);
        Assert.Equal("{}", await AskAsync(api, "{}"));
        Assert.Equal(2, asked);
    }

    [Fact]
    public async Task An_answer_that_is_cut_in_the_middle_is_not_taken_for_a_whole_one()
    {
        var isRead = new TaskCompletionSource();
        await using var home = await HomeAsync(async http =>
        {
            await EchoAsync(http);
            await http.Response.Body.FlushAsync();
            await isRead.Task;
            http.Abort();
        });
        await using var api = await StartAsync(home.Address);
        using var answer = await Http.SendAsync(
            Request(api, "/graphql", new StringContent("half")),
            HttpCompletionOption.ResponseHeadersRead
        );
        var body = await answer.Content.ReadAsStreamAsync();
        await body.ReadExactlyAsync(new byte["half".Length]);
        isRead.SetResult();
        await Assert.ThrowsAnyAsync<IOException>(() => body.ReadAsync(new byte[1]).AsTask());
    }

    [Fact]
    public async Task A_slow_home_holds_up_only_so_many_and_none_of_other_homes()
    {
        var (arrived, isOver) = (new SemaphoreSlim(0), new TaskCompletionSource());
        await using var slow = await HomeAsync(async http =>
        {
            arrived.Release();
            await isOver.Task;
            await EchoAsync(http);
        });
        await using var quick = await HomeAsync(EchoAsync);
        await using var api = await StartAsync(slow.Address, waitingMax: 2);
        var waiting = (Task<string>[])[AskAsync(api, "1"), AskAsync(api, "2")];
        foreach (var _ in waiting)
            await arrived.WaitAsync();
        using var refused = await Http.SendAsync(Request(api, "/graphql", JsonContent.Create(new { query = "{ a }" })));
        await AssertTimeoutAsync(refused);
        _homes.Home = quick.Address;
        Assert.Equal("3", await AskAsync(api, "3"));
        isOver.SetResult();
        Assert.Equal(["1", "2"], await Task.WhenAll(waiting));
    }

    [Fact]
    public async Task More_requests_than_fit_into_one_connection_are_answered_at_the_same_time()
    {
        const int Count = 250;
        var (arrived, isFull) = (0, new TaskCompletionSource());
        await using var home = await HomeAsync(async http =>
        {
            if (Interlocked.Increment(ref arrived) == Count)
                isFull.SetResult();
            await isFull.Task;
            await EchoAsync(http);
        });
        await using var api = await StartAsync(home.Address, waitingMax: Count);
        var answers = Enumerable.Range(0, Count).Select(i => AskAsync(api, $"{i}"));
        var told = await Task.WhenAll(answers).WaitAsync(TimeSpan.FromSeconds(30));
        Assert.Equal(Enumerable.Range(0, Count).Select(i => $"{i}"), told);
    }

    [Fact]
    public async Task Large_bodies_and_large_heads_arrive_whole()
    {
        await using var home = await HomeAsync(async http =>
        {
            http.Features.Get<Microsoft.AspNetCore.Http.Features.IHttpMaxRequestBodySizeFeature>()!.MaxRequestBodySize =
                null;
            var hash = await SHA256.HashDataAsync(http.Request.Body);
            await http.Response.WriteAsync(
                $"{Convert.ToHexStringLower(hash)} {http.Request.Headers["X-Long"].ToString().Length}"
            );
        });
        await using var api = await StartAsync(home.Address);
        var file = RandomNumberGenerator.GetBytes(8 * 1024 * 1024);
        using var request = Request(api, "/statements", new ByteArrayContent(file));
        request.Headers.Add("X-Long", new string('x', 31 * 1024));
        for (var i = 0; i < 80; i++)
            request.Headers.Add($"X-{i}", "1");
        using var answer = await Http.SendAsync(request);
        Assert.Equal(
            $"{Convert.ToHexStringLower(SHA256.HashData(file))} {31 * 1024}",
            await answer.Content.ReadAsStringAsync()
        );
    }

    [Fact]
    public async Task A_body_that_breaks_off_is_told_as_on_any_member()
    {
        await using var home = await HomeAsync(EchoAsync);
        await using var api = await StartAsync(home.Address);
        using var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, api.Endpoint.Port);
        var stream = client.GetStream();
        await stream.WriteAsync(
            Encoding.ASCII.GetBytes(
                "POST /graphql HTTP/1.1\r\nHost: a\r\nConnection: close\r\nTransfer-Encoding: chunked\r\n"
                    + $"Authorization: Bearer {RequestTenantTests.Token}\r\n\r\nno length\r\n"
            )
        );
        using var told = new StreamReader(stream);
        Assert.StartsWith("HTTP/1.1 400", await told.ReadToEndAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_request_that_was_passed_on_is_not_passed_on_again()
    {
        var other = 0;
        await using var home = await HomeAsync(http =>
        {
            Interlocked.Increment(ref other);
            return EchoAsync(http);
        });
        await using var api = await StartAsync(home.Address);
        using var request = Request(api, "/graphql", new StringContent("{}"));
        request.RequestUri = new Uri(api.MemberAddress!, "/graphql");
        (request.Version, request.VersionPolicy) = (HttpVersion.Version20, HttpVersionPolicy.RequestVersionExact);
        using var answer = await Http.SendAsync(request);
        Assert.Equal((HttpStatusCode.MisdirectedRequest, 0), (answer.StatusCode, other));
    }

    private static async Task EchoAsync(HttpContext http)
    {
        using var body = new StreamReader(http.Request.Body);
        await http.Response.WriteAsync(await body.ReadToEndAsync());
    }

    private static Task<ClusterListener> HomeAsync(RequestDelegate answer, int port = 0) =>
        ClusterListener.OpenAsync(new IPEndPoint(IPAddress.Loopback, port), null, app => app.Run(answer));

    private Task<ApiServer> StartAsync(Uri home, TimeSpan? patience = null, int waitingMax = 100)
    {
        _homes.Home = home;
        var settings = new MemberHttp(_homes, Any)
        {
            Patience = patience ?? Wait.Patience,
            WaitingMax = waitingMax,
        };
        return ApiServer.StartAsync(member.Node, Any, settings);
    }

    private static HttpRequestMessage Request(ApiServer api, string path, HttpContent content) =>
        new(HttpMethod.Post, new Uri(api.Endpoint, path))
        {
            Content = content,
            Headers = { Authorization = new AuthenticationHeaderValue("Bearer", RequestTenantTests.Token) },
        };

    private static async Task<string> AskAsync(ApiServer api, string body)
    {
        using var answer = await Http.SendAsync(Request(api, "/graphql", new StringContent(body)));
        return await answer.Content.ReadAsStringAsync();
    }

    private static async Task AssertTimeoutAsync(HttpResponseMessage answer)
    {
        var told = await answer.Content.ReadFromJsonAsync<JsonElement>();
        if (told.TryGetProperty("errors", out var errors))
            told = errors[0].GetProperty("extensions");
        Assert.Equal("TIMEOUT", told.GetProperty("code").GetString());
        Assert.True(told.GetProperty("retryable").GetBoolean());
        Assert.Equal(answer.Headers.GetValues("X-Request-Id"), [told.GetProperty("traceId").GetString()!]);
    }

    /// <summary>A node without organizations.</summary>
    public sealed class Member : IAsyncLifetime
    {
        private readonly TestFolder _folder = new();

        internal GrowrNode Node { get; private set; } = null!;

        public async ValueTask InitializeAsync() =>
            Node = await OwnNode.StartAsync(
                new NodeSettings { DataFolder = Path.Combine(_folder.Path, "data"), Http = Any }
            );

        public async ValueTask DisposeAsync()
        {
            await Node.DisposeAsync();
            _folder.Dispose();
        }
    }
}
