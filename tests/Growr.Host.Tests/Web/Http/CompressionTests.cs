using System.IO.Compression;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Web.Http;

public sealed class CompressionTests(ApiNode node)
{
    private static readonly HttpClient Http = new();

    [Theory]
    [InlineData("/sign-in", "<form")]
    [InlineData("/growr.css", "color")]
    [InlineData("/growr.js", "function")]
    [InlineData("/leaf.svg", "<svg")]
    public async Task Pages_and_their_files_are_compressed_for_clients_that_accept_it(string path, string text)
    {
        using var packed = await GetAsync(path, "gzip");
        Assert.Equal(["gzip"], packed.Content.Headers.ContentEncoding);
        Assert.Contains("Accept-Encoding", packed.Headers.Vary);
        using var unpacked = new StreamReader(
            new GZipStream(await packed.Content.ReadAsStreamAsync(), CompressionMode.Decompress));
        Assert.Contains(text, await unpacked.ReadToEndAsync());

        using var smaller = await GetAsync(path, "gzip, br");
        Assert.Equal(["br"], smaller.Content.Headers.ContentEncoding);

        using var plain = await GetAsync(path, "gzip;q=0");
        Assert.Contains(text, await plain.Content.ReadAsStringAsync());
    }

    [Theory]
    [InlineData("/graphql?query={__typename}")]
    [InlineData("/health")]
    [InlineData("/no/such/thing")]
    public async Task Nothing_else_is_compressed(string path)
    {
        using var answer = await GetAsync(path, "gzip, br");
        Assert.Empty(answer.Content.Headers.ContentEncoding);
    }

    private async Task<HttpResponseMessage> GetAsync(string path, string encodings)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(node.Public.Endpoint, path));
        request.Headers.Add("Accept-Encoding", encodings);
        return await Http.SendAsync(request);
    }
}
