using System.IO.Compression;
using System.Net;
using System.Text;
using Growr.Node.Outbound;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Growr.Host.Tests.Node.Outbound;

public sealed class OutsideWebTests : IAsyncLifetime
{
    private readonly OutsideWeb _web = new(isLoopbackAllowed: true);
    private readonly TaskCompletionSource _tooMany = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private WebApplication _pages = null!;
    private int _here;
    private string? _caching, _age;

    private Uri At => new(_pages.Urls.First());

    public async ValueTask InitializeAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        _pages = builder.Build();
        _pages.Urls.Add("http://127.0.0.1:0");
        _pages.Run(AnswerAsync);
        await _pages.StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        _web.Dispose();
        await _pages.DisposeAsync();
    }

    [Fact]
    public async Task A_page_comes_with_how_long_it_may_be_kept()
    {
        var page = await _web.ReadAsync(new Uri(At, "/page"), 100);
        Assert.Equal(("a page", TimeSpan.FromSeconds(90)), (page!.Text, page.MaxAge));
        Assert.Equal("Growr", (await _web.ReadAsync(new Uri(At, "/copy"), 100))!.Text);
    }

    [Theory]
    [InlineData("gzip")]
    [InlineData("br")]
    public async Task A_page_that_cannot_be_unpacked_is_not_an_answer(string coding) =>
        Assert.Null(await _web.ReadAsync(new Uri(At, $"/broken?as={coding}"), 100));

    [Theory]
    [InlineData("public, max-age=90", "60", 30)]
    [InlineData("public, max-age=90", "100", 0)]
    [InlineData("no-cache, max-age=90", null, 0)]
    [InlineData("public", "60", null)]
    public async Task Time_that_a_copy_was_kept_on_the_way_counts(string caching, string? age, int? expected)
    {
        (_caching, _age) = (caching, age);
        Assert.Equal(expected, (int?)(await _web.ReadAsync(new Uri(At, "/copy"), 100))!.MaxAge?.TotalSeconds);
    }

    [Fact]
    public async Task What_was_saved_by_hand_is_read_without_its_mark_and_last_line() => Assert.Equal("{}", (await _web.ReadAsync(new Uri(At, "/saved"), 100))!.Text);

    [Fact]
    public async Task What_says_too_much_is_nothing()
    {
        Assert.NotNull(await _web.ReadAsync(new Uri(At, "/long"), 1000));
        Assert.Null(await _web.ReadAsync(new Uri(At, "/long"), 999));
        Assert.Null(await _web.ReadAsync(new Uri(At, "/nowhere"), 1000));
    }

    [Theory]
    [InlineData("gzip")]
    [InlineData("br")]
    public async Task A_page_that_is_there_compressed_alone_is_unpacked_and_its_limit_is_that_of_the_text(string coding)
    {
        var place = new Uri(At, $"/packed/{coding}");
        Assert.Equal(new string('x', 1000), (await _web.ReadAsync(place, 1000))!.Text);
        Assert.Null(await _web.ReadAsync(place, 999));
    }

    [Fact]
    public async Task Redirects_are_followed_to_places_that_may_be_asked_and_no_others()
    {
        Assert.Equal("a page", (await _web.ReadAsync(new Uri(At, "/moved"), 100))!.Text);
        Assert.Equal("a page", (await _web.ReadAsync(new Uri(At, "/away"), 100))!.Text);
        Assert.Null(await _web.ReadAsync(new Uri(At, "/inside"), 100));
        Assert.Null(await _web.ReadAsync(new Uri(At, "/round"), 100));
    }

    [Fact]
    public async Task One_place_is_asked_by_a_few_at_a_time_and_all_get_their_answer()
    {
        var answers = await Task.WhenAll(Enumerable.Range(0, 4 * OutsideWeb.AtOnceMax).Select(_ => _web.ReadAsync(new Uri(At, "/crowd"), 100)));
        Assert.All(answers, Assert.NotNull);
        Assert.False(_tooMany.Task.IsCompleted);
    }

    [Fact]
    public async Task Without_the_switch_this_machine_and_plain_places_are_not_asked()
    {
        using var guarded = new OutsideWeb(isLoopbackAllowed: false);
        var https = new UriBuilder(new Uri(At, "/page")) { Scheme = "https" }.Uri;
        Assert.Null(await guarded.ReadAsync(new Uri(At, "/page"), 100));
        Assert.Null(await guarded.ReadAsync(https, 100));
        Assert.Null(await guarded.ReadAsync(new UriBuilder(https) { Host = "localhost" }.Uri, 100));
        Assert.Null(await guarded.ReadAsync(new Uri("file:///etc/hostname"), 100));
    }

    [Theory]
    [InlineData("8.8.8.8", true)]
    [InlineData("2606:4700::1111", true)]
    [InlineData("::ffff:8.8.8.8", true)]
    [InlineData("0.0.0.0", false)]
    [InlineData("10.1.2.3", false)]
    [InlineData("100.64.0.1", false)]
    [InlineData("127.0.0.1", false)]
    [InlineData("169.254.169.254", false)]
    [InlineData("172.31.255.255", false)]
    [InlineData("192.168.1.1", false)]
    [InlineData("224.0.0.1", false)]
    [InlineData("255.255.255.255", false)]
    [InlineData("::", false)]
    [InlineData("::1", false)]
    [InlineData("::ffff:127.0.0.1", false)]
    [InlineData("64:ff9b::7f00:1", false)]
    [InlineData("2002:7f00:1::", false)]
    [InlineData("fd00::1", false)]
    [InlineData("fe80::1", false)]
    [InlineData("ff02::1", false)]
    public void Addresses_that_only_some_reach_are_not_public(string address, bool isPublic) => Assert.Equal(isPublic, PublicAddress.Is(IPAddress.Parse(address)));

    private Task AnswerAsync(HttpContext http)
    {
        switch (http.Request.Path.Value)
        {
            case "/page":
                http.Response.Headers.CacheControl = "public, max-age=90";
                return http.Response.WriteAsync("a page");
            case "/copy":
                http.Response.Headers.CacheControl = _caching;
                http.Response.Headers.Age = _age;
                return http.Response.WriteAsync($"{http.Request.Headers.UserAgent}");
            case "/saved": return http.Response.WriteAsync("\uFEFF{}\r\n");
            case "/packed/gzip" or "/packed/br": return PackedAsync(http, http.Request.Path.Value["/packed/".Length..]);
            case "/broken":
                http.Response.Headers.ContentEncoding = http.Request.Query["as"];
                return http.Response.Body.WriteAsync(Enumerable.Repeat(byte.MaxValue, 64).ToArray()).AsTask();
            case "/long": return http.Response.WriteAsync(new string('x', 1000));
            case "/crowd": return CrowdAsync(http);
            case "/moved": http.Response.Redirect("/page"); break;
            case "/inside": http.Response.Redirect("file:///etc/hostname"); break;
            case "/round": http.Response.Redirect("/round"); break;
            case "/away": http.Response.Redirect(new UriBuilder(new Uri(At, "/page")) { Host = "localhost" }.Uri.AbsoluteUri); break;
            default: http.Response.StatusCode = StatusCodes.Status404NotFound; break;
        }
        return Task.CompletedTask;
    }

    /// <summary>As a store of files serves one that was put there compressed, whatever is asked for.</summary>
    private static async Task PackedAsync(HttpContext http, string coding)
    {
        http.Response.Headers.ContentEncoding = coding;
        await using Stream packed = coding == "br" ? new BrotliStream(http.Response.Body, CompressionLevel.Fastest) : new GZipStream(http.Response.Body, CompressionLevel.Fastest);
        await packed.WriteAsync(Encoding.ASCII.GetBytes(new string('x', 1000)));
    }

    /// <summary>Answers slowly, unless more are here than may be.</summary>
    private async Task CrowdAsync(HttpContext http)
    {
        if (Interlocked.Increment(ref _here) > OutsideWeb.AtOnceMax) _tooMany.TrySetResult();
        await Task.WhenAny(_tooMany.Task, Task.Delay(TimeSpan.FromMilliseconds(200)));
        Interlocked.Decrement(ref _here);
        await http.Response.WriteAsync("one of many");
    }
}
