using Growr.Features.Backups.Places;
using Growr.Host.Tests.Features.Integrations;
using Growr.Node.Running;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Tests.Backup.Scheduled;

/// <summary>A small server gives the answers that a real store gives only when it is in trouble.</summary>
[Slow]
public sealed class BucketFaultTests
{
    private const string Joined = "<CompleteMultipartUploadResult><ETag>file-2</ETag></CompleteMultipartUploadResult>";

    [Theory]
    [InlineData(507, "<Error><Code>XMinioStorageFull</Code></Error>", "is full")]
    [InlineData(403, "<Error><Code>QuotaExceeded</Code></Error>", "is full")]
    [InlineData(301, "<Error><Code>PermanentRedirect</Code></Error>", "is in another region")]
    [InlineData(400, "<Error><Code>Odd</Code><Message>Ask Sam</Message></Error>", "The provider says: Ask Sam")]
    [InlineData(404, "<html><p>No such page", "answers with the error NotFound")]
    public async Task A_refused_upload_is_explained(int status, string body, string said)
    {
        await using var server = await WebhookInbox.OpenAsync();
        server.Answer = (_, answer) =>
        {
            answer.StatusCode = status;
            return answer.WriteAsync(body);
        };
        Assert.Contains(said, await RefusalAsync(At(server.Url.Port)));
        // Signed chunks or a trailer would show here.
        Assert.Equal("content", (await server.NextAsync()).Body);
    }

    [Fact]
    public async Task A_bucket_that_stalls_is_given_up()
    {
        await using var server = await WebhookInbox.OpenAsync();
        server.Answer = (_, answer) => Task.Delay(Timeout.Infinite, answer.HttpContext.RequestAborted);
        Assert.Contains("has stopped answering", await RefusalAsync(At(server.Url.Port, TimeSpan.FromSeconds(0.3))));
    }

    [Fact]
    public async Task A_server_that_hangs_up_is_named()
    {
        await using var server = await WebhookInbox.OpenAsync();
        server.Answer = (_, answer) => Task.Run(answer.HttpContext.Abort);
        Assert.Contains($"{server.Url.Port}/office cannot be reached", await RefusalAsync(At(server.Url.Port)));
    }

    [Fact]
    public async Task A_locked_bucket_gets_a_checksum_and_its_refusal_and_old_versions_are_reported()
    {
        await using var server = await WebhookInbox.OpenAsync();
        server.Answer = (_, answer) =>
        {
            var request = answer.HttpContext.Request;
            if (request.Headers.ContentMD5 == "mgNkuembtIDdJeHwKEyFVQ==") return Task.CompletedTask;
            if (request.Query["prefix"] == "growr-") return answer.WriteAsync("""
                <ListVersionsResult><DeleteMarker><Key>growr-a</Key><IsLatest>true</IsLatest></DeleteMarker>
                <Version><Key>growr-a</Key><IsLatest>false</IsLatest></Version>
                <Version><Key>growr-b</Key><IsLatest>true</IsLatest></Version></ListVersionsResult>
                """);
            answer.StatusCode = 409;
            return answer.WriteAsync("<Error><Code>Locked</Code><Message>Too young</Message></Error>");
        };
        var place = At(server.Url.Port);

        await place.PutAsync("growr-file", new MemoryStream([.. "content"u8]), _ => { }, default);

        Assert.Equal("Locked, Too young", await place.DeleteAsync("growr-file", default));
        Assert.Equal(["growr-a"], await place.ListDeletedAsync("growr-", default));
        Assert.Empty(await place.ListDeletedAsync("refused", default));
    }

    [Fact]
    public async Task Each_part_has_a_checksum_and_only_one_that_fails_is_sent_again()
    {
        await using var server = await WebhookInbox.OpenAsync();
        var parts = new List<string>();
        server.Answer = (heard, answer) =>
        {
            var request = answer.HttpContext.Request;
            if (!HttpMethods.IsPut(request.Method)) return AnswerPartsAsync(answer, Joined);
            parts.Add($"{request.Query["partNumber"]} {heard.Body} {request.Headers.ContentMD5}");
            if (parts.Count != 2) return AnswerPartsAsync(answer, Joined);
            answer.StatusCode = 500;
            return answer.WriteAsync("<Error><Code>InternalError</Code></Error>");
        };

        await At(server.Url.Port, partBytes: 4)
            .PutAsync("growr-file", new MemoryStream([.. "content"u8]), _ => { }, default);

        const string second = "2 ent ZF7HnyK+xe/pcAYdOVz3xA==";
        Assert.Equal(["1 cont Vo2OB7vlV1UY1QBeVZdDww==", second, second], parts);
    }

    [Theory]
    [InlineData("  <Error><Code>InternalError</Code><Message>Try again</Message></Error>")]
    [InlineData("<CompleteMultipartUploadResult></CompleteMultipartUploadResult>")]
    public async Task The_status_200_does_not_count_unless_its_body_says_that_the_parts_are_joined(string body)
    {
        await using var server = await WebhookInbox.OpenAsync();
        server.Answer = (_, answer) => AnswerPartsAsync(answer, body);
        var refusal = await RefusalAsync(At(server.Url.Port, partBytes: 4));
        Assert.Matches("answers with the error|has not joined the parts", refusal);
    }

    [Fact]
    public async Task A_key_that_may_not_abort_uploads_is_named()
    {
        await using var server = await WebhookInbox.OpenAsync();
        server.Answer = (_, answer) =>
        {
            answer.StatusCode = 403;
            return answer.WriteAsync("<Error><Code>AccessDenied</Code><Message>No</Message></Error>");
        };
        Assert.Equal("AccessDenied, No", await At(server.Url.Port).AbortUploadsAsync("growr-", _ => true, default));
    }

    [Theory]
    [InlineData(6_000_000_000, 33_554_432), InlineData(335_544_320_000, 33_554_432)]
    [InlineData(335_544_320_001, 33_554_433), InlineData(5_000_000_000_000, 500_000_000)]
    public void Parts_grow_so_that_no_file_has_more_than_10000(long fileBytes, int partBytes) =>
        Assert.Equal(partBytes, PartUpload.PartBytesFor(fileBytes, partBytesMin: 32 << 20));

    private static Task AnswerPartsAsync(HttpResponse answer, string joined)
    {
        var request = answer.HttpContext.Request;
        if (request.Query.ContainsKey("uploads"))
            return answer.WriteAsync(
                "<InitiateMultipartUploadResult><UploadId>upload</UploadId></InitiateMultipartUploadResult>");
        if (HttpMethods.IsPost(request.Method)) return answer.WriteAsync(joined);
        answer.Headers.ETag = $"\"part-{request.Query["partNumber"]}\"";
        return Task.CompletedTask;
    }

    private static BucketPlace At(int port, TimeSpan? patience = null, int partBytes = int.MaxValue) =>
        new(BucketAddress.Parse($"http://127.0.0.1:{port}/office"), "key", "secret")
        {
            Patience = patience ?? Wait.Patience,
            PartBytes = partBytes,
        };

    private static async Task<string> RefusalAsync(BucketPlace place) => (await Assert.ThrowsAsync<UserError>(
        () => place.PutAsync("growr-file", new MemoryStream([.. "content"u8]), _ => { }, default))).Message;
}
