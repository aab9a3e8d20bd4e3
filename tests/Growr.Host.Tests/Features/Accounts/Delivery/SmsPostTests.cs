using System.Globalization;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Logging;

namespace Growr.Host.Tests.Features.Accounts.Delivery;

public sealed class SmsPostTests
{
    [Theory]
    [InlineData(400, true)]
    [InlineData(422, true)]
    [InlineData(401, false)]
    [InlineData(402, false)]
    [InlineData(404, false)]
    [InlineData(409, false)] // the first request is still under way
    [InlineData(425, false)]
    [InlineData(429, false)]
    [InlineData(503, false)]
    public async Task A_message_is_given_up_only_for_what_is_wrong_with_it(int status, bool isFinal) =>
        Assert.Equal(isFinal, (await RefusedAsync(status)).IsFinal);

    [Theory]
    [InlineData("600", 600)]
    [InlineData("Mon, 12 Jan 2026 09:10:00 GMT", 600)]
    [InlineData("soon", null)]
    public async Task A_gateway_that_wants_to_be_left_alone_says_how_long(string retryAfter, int? seconds) =>
        Assert.Equal(seconds, (int?)(await RefusedAsync(429, retryAfter)).NotBefore?.TotalSeconds);

    [Fact]
    public void The_pause_is_as_long_as_the_gateway_asks_for_and_a_day_at_most() =>
        Assert.Equal(
            [TimeSpan.FromMinutes(1), TimeSpan.FromMinutes(1), TimeSpan.FromMinutes(10), TimeSpan.FromDays(1), null],
            [
                RetryPlan.Pauses.After(1),
                RetryPlan.Pauses.After(1, TimeSpan.FromSeconds(-5)),
                RetryPlan.Pauses.After(1, TimeSpan.FromMinutes(10)),
                RetryPlan.Pauses.After(1, TimeSpan.FromDays(400)),
                RetryPlan.Pauses.After(RetryPlan.Pauses.TriesMax, TimeSpan.FromMinutes(10)),
            ]
        );

    private static async Task<UndeliveredException> RefusedAsync(int status, string? retryAfter = null)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        await using var gateway = builder.Build();
        gateway.Urls.Add("http://127.0.0.1:0");
        gateway.Run(http =>
        {
            http.Response.StatusCode = status;
            http.Response.Headers.Date = new DateTimeOffset(2026, 1, 12, 9, 0, 0, TimeSpan.Zero).ToString(
                "R",
                CultureInfo.InvariantCulture
            );
            if (retryAfter is not null)
                http.Response.Headers.RetryAfter = retryAfter;
            return Task.CompletedTask;
        });
        await gateway.StartAsync();
        using var post = new SmsPost(new SmsSettings(new Uri(gateway.Urls.First()), null));
        return await Assert.ThrowsAsync<UndeliveredException>(() =>
            post.SendAsync(
                Contact.Phone("+254700000001")!,
                new Letter("", "a text"),
                "id-1",
                TestContext.Current.CancellationToken
            )
        );
    }
}
