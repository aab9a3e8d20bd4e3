using System.Net;
using System.Net.Http.Headers;
using Growr.Host.Tests.Features.Core.Pictures;
using Growr.Host.Tests.Features.Live;
using Growr.Host.Tests.Web.Api;
using Growr.Web.Http;
using Growr.Web.Http.Forwarding;

namespace Growr.Host.Tests.Web.Http.Forwarding;

[Collection(typeof(PassedOnNodes))]
public sealed class ForwardingTests(PassedOnApiNode node)
{
    private static readonly HttpClient Http = new();

    [Fact]
    public async Task Whoever_is_signed_in_is_answered_by_the_home()
    {
        var client = node.Admin;
        var before = node.HomesAtHome.Asked;
        var me = await client.DataAsync("{ me { email } }");
        Assert.Equal("admin@ahero.example", me.GetProperty("me").GetProperty("email").GetString());
        Assert.Equal(before + 1, node.HomesAtHome.Asked);
    }

    [Fact]
    public async Task What_needs_no_home_is_answered_where_it_is_asked()
    {
        var client = node.Public;
        var before = node.HomesAtHome.Asked;
        Assert.Equal("Query", (await client.DataAsync("{ __typename }")).GetProperty("__typename").GetString());
        Assert.Equal("ok\n", await Http.GetStringAsync(new Uri(client.Endpoint, "/health")));
        Assert.Equal(before, node.HomesAtHome.Asked);
    }

    [Fact]
    public async Task What_an_issuer_publishes_comes_with_the_headers_of_its_home_alone()
    {
        using var answer = await Http.GetAsync(new Uri(node.Public.Endpoint, $"/status-lists/{node.Organization}/1"));
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        Assert.True(answer.Headers.CacheControl!.Public);
        Assert.Equal(["*"], answer.Headers.GetValues("Access-Control-Allow-Origin"));
        Assert.Equal(["cross-origin"], answer.Headers.GetValues("Cross-Origin-Resource-Policy"));
        Assert.Single(answer.Headers.GetValues("X-Request-Id"));
        using var again = new HttpRequestMessage(HttpMethod.Get, answer.RequestMessage!.RequestUri);
        again.Headers.IfNoneMatch.Add(answer.Headers.ETag!);
        using var same = await Http.SendAsync(again);
        Assert.Equal(HttpStatusCode.NotModified, same.StatusCode);
    }

    [Fact]
    public async Task A_file_is_downloaded_by_way_of_another_member()
    {
        using var file = await node.Admin.SendAsync(
            null,
            method: HttpMethod.Get,
            to: new Uri(node.Public.Endpoint, "/export/loans.csv")
        );
        Assert.Equal((HttpStatusCode.OK, "text/csv"), (file.StatusCode, file.Content.Headers.ContentType?.MediaType));
        Assert.Equal("loans.csv", file.Content.Headers.ContentDisposition!.FileName!.Trim('"'));
        Assert.Contains("Loan", await file.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_that_is_too_large_is_refused_by_the_home_in_its_own_words()
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, new Uri(node.Public.Endpoint, "/imports/members"));
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", node.Admin.Token);
        request.Headers.ExpectContinue = true;
        request.Content = new ByteArrayContent(new byte[21 * 1024 * 1024]);
        using var refused = await Http.SendAsync(request);
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, refused.StatusCode);
        Assert.Contains("at most 20 MB", await refused.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact, Slow]
    public async Task A_motion_photo_reaches_the_home_and_a_larger_file_is_refused_there()
    {
        var (member, _) = await node.InviteAsync("BORROWER", "+254711090301");
        await node.Admin.DataAsync("""
            mutation { setFileRules(commandId: "files", rules: { areKept: true, retentionYears: 0 }) { __typename } }
            """);
        Assert.Contains("image/jpeg", await UploadAsync(Camera.MotionPhoto()));
        Assert.Contains("A picture can have 30 MB, and a PDF 5 MB.", await UploadAsync(new byte[31 * 1024 * 1024]));

        async Task<string> UploadAsync(byte[] file)
        {
            var place = new Uri(node.Public.Endpoint, $"/files/{member}?kind=PORTRAIT");
            using var request = new HttpRequestMessage(HttpMethod.Post, place);
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", node.Admin.Token);
            request.Headers.ExpectContinue = true;
            request.Content = new MultipartFormDataContent { { new ByteArrayContent(file), "file", "IMG_1.jpg" } };
            using var answer = await Http.SendAsync(request);
            return await answer.Content.ReadAsStringAsync();
        }
    }

    [Fact]
    public async Task A_reserved_stream_is_found_whichever_member_is_asked()
    {
        using var reserved = await node.Admin.SendAsync(null, method: HttpMethod.Put);
        var token = await reserved.Content.ReadAsStringAsync();
        var there = new ApiClient(node.Home.Endpoint, node.Admin.Token);
        using var events = await EventStream.OpenAsync(
            there,
            HttpMethod.Get,
            new Uri($"{there.Endpoint}?token={token}")
        );
        using var added = await node.Admin.SendAsync(
            System.Net.Http.Json.JsonContent.Create(
                new { query = "{ __typename }", extensions = new { operationId = "1" } }
            ),
            to: new Uri($"{node.Public.Endpoint}?token={token}")
        );
        Assert.Equal(HttpStatusCode.Accepted, added.StatusCode);
        Assert.Contains("Query", (await events.NextAsync())?.Data, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_open_stream_ends_with_either_member_and_holds_up_neither(bool isHome)
    {
        var home = await StartAsync(new SetHomes());
        var first = await StartAsync(new SetHomes { Home = home.MemberAddress });
        var client = new ApiClient(first.Endpoint, node.Admin.Token);
        using var events = await EventStream.OpenAsync(client, "subscription { projectChanged { key } }");
        var (ending, other) = isHome ? (home, first) : (first, home);
        await ending.DisposeAsync().AsTask().WaitAsync(TimeSpan.FromSeconds(10));
        // Clients come back in both cases.
        var cut = await Record.ExceptionAsync(async () => Assert.Null(await events.NextAsync()));
        Assert.True(cut is null or IOException, $"{cut}");
        await other.DisposeAsync();
    }

    private Task<ApiServer> StartAsync(SetHomes homes)
    {
        var any = new IPEndPoint(IPAddress.Loopback, 0);
        return ApiServer.StartAsync(node.Node, any, new MemberHttp(homes, any));
    }
}
