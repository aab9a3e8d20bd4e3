using System.Text.Json;
using Akka.Actor;
using Growr.Actors.Common;
using Growr.Actors.Identity.Sessions;
using Growr.Node.Running;
using Growr.Web.Http;
using Growr.Web.OpenId;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Growr.Host.Tests.Web.Http;

public sealed class HttpFrontTests
{
    [Fact]
    public async Task A_session_that_is_not_found_in_time_is_told_as_something_to_try_again()
    {
        var callers = new CallerReader(new SessionGateway(new Silent(), TimeSpan.Zero), _ => false, new RequestLimit(0, ""), NodeSettings.PublicUrlDefault);
        var front = Routed.To(new SessionEndpoint(callers, null!, NodeSettings.PublicUrlDefault), new AddressLimit(0));
        var http = new DefaultHttpContext { Request = { Method = "PUT", Path = SessionEndpoint.Path } };
        http.Request.Headers[SessionEndpoint.Header] = "1";
        http.Request.Headers.Authorization = $"Bearer {SessionToken.Of(SessionGateway.IdOf(new TenantId("coop"), "s1"), new byte[SessionToken.SecretBytes]).Reveal()}";
        using var body = new MemoryStream();
        http.Response.Body = body;
        await front(http);
        Assert.Equal((StatusCodes.Status503ServiceUnavailable, true), (http.Response.StatusCode, JsonDocument.Parse(body.ToArray()).RootElement.GetProperty("retryable").GetBoolean()));
    }

    [Fact]
    public async Task A_wallet_in_a_browser_is_told_when_it_asks_too_often_and_may_always_ask_whether_it_may()
    {
        using var addresses = new AddressLimit(1);
        var front = Routed.To(new OpenIdEndpoint(null!), addresses);
        HttpContext http;
        do http = await AskAsync("GET"); while (http.Response.StatusCode == StatusCodes.Status405MethodNotAllowed);
        var headers = http.Response.Headers;
        Assert.Equal((StatusCodes.Status429TooManyRequests, "*", "Retry-After"), (http.Response.StatusCode, headers.AccessControlAllowOrigin.ToString(), headers.AccessControlExposeHeaders.ToString()));
        for (var i = 0; i < 10; i++) Assert.Equal(StatusCodes.Status204NoContent, (await AskAsync("OPTIONS")).Response.StatusCode);

        async Task<HttpContext> AskAsync(string method)
        {
            var asked = new DefaultHttpContext { Request = { Method = method, Path = "/openid4vci/x/token" } };
            await front(asked);
            return asked;
        }
    }

    [Theory]
    [InlineData(Codes.Timeout, 503, true)]
    [InlineData(Codes.RateLimited, 429, true)]
    [InlineData(Codes.Validation, 400, false)]
    public async Task A_refused_upload_says_whether_to_send_it_again(string code, int status, bool isRetryable)
    {
        using var body = new MemoryStream();
        var http = new DefaultHttpContext { Response = { Body = body } };
        await HttpProblem.Of(new Refusal(code, "No.")).WriteAsync(http);
        var told = JsonElement.Parse(body.ToArray()).GetProperty("retryable").GetBoolean();
        Assert.Equal((status, isRetryable), (http.Response.StatusCode, told));
    }

    [Theory]
    [InlineData("attachment; filename=payments.csv", true)]
    [InlineData(null, false)]
    public async Task A_fault_in_the_middle_of_a_file_breaks_the_connection(string? disposition, bool isBroken)
    {
        var (http, begun) = (new DefaultHttpContext(), new BegunAnswer());
        http.Features.Set<IHttpResponseFeature>(begun);
        http.Features.Set<IHttpRequestLifetimeFeature>(begun);
        http.Response.Headers.ContentDisposition = disposition;
        await HttpProblem.Of(new Refusal(Codes.Timeout, "No.")).WriteAsync(http);
        Assert.Equal(isBroken, begun.RequestAborted.IsCancellationRequested);
    }

    private sealed class BegunAnswer : HttpResponseFeature, IHttpRequestLifetimeFeature
    {
        public override bool HasStarted => true;

        public CancellationToken RequestAborted { get; set; }

        public void Abort() => RequestAborted = new(canceled: true);
    }

    private sealed class Silent : IEntityRouter
    {
        public void Tell(IEntityMessage message) { }

        public Task<object> Ask(IEntityMessage message, TimeSpan deadline) => throw new AskTimeoutException("No answer.");
    }
}
