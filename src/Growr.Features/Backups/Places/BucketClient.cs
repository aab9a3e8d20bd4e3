using Amazon.Runtime;
using Amazon.S3;
using Growr.Node.Outbound;

namespace Growr.Features.Backups.Places;

/// <summary>Sets up Amazon's client so that it uses only the given server and keys.</summary>
internal static class BucketClient
{
    /// <summary>The limit of one answer from an admin's bucket. A page of a listing has under a megabyte.</summary>
    public const int AnswerBytesMax = 4 << 20;

    public static AmazonS3Client Of(BucketAddress address, string accessKey, string secretKey, OutsideWeb? web = null)
    {
        // The settings below leave nothing to look up. This also holds if a later version of the client tries.
        Environment.SetEnvironmentVariable("AWS_EC2_METADATA_DISABLED", "true");
        return new(new BasicAWSCredentials(accessKey, secretKey), new AmazonS3Config
        {
            // This comes first, because it ends the search for a region.
            ServiceURL = $"{address.Server}",
            AuthenticationRegion = address.Region,
            DefaultConfigurationMode = DefaultConfigurationMode.Standard,
            ForcePathStyle = true,
            UseDualstackEndpoint = false,
            UseFIPSEndpoint = false,
            // Many other stores refuse checksum trailers. The signature covers the content's SHA-256 anyway.
            RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED,
            ResponseChecksumValidation = ResponseChecksumValidation.WHEN_REQUIRED,
            RetryMode = RequestRetryMode.Standard,
            MaxErrorRetry = 1,
            HttpClientFactory = new Connections(address.Server, web),
        });
    }

    private sealed class Connections(Uri server, OutsideWeb? web) : HttpClientFactory
    {
        public override HttpClient CreateHttpClient(IClientConfig clientConfig) => web is null
            ? OperatorHttp.To(server, Timeout.InfiniteTimeSpan)
            : new(new ShortAnswers(web.NewHandler())) { Timeout = Timeout.InfiniteTimeSpan };
    }

    private sealed class ShortAnswers(HttpMessageHandler inner) : DelegatingHandler(inner)
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var answer = await base.SendAsync(request, cancellationToken);
            await answer.Content.LoadIntoBufferAsync(AnswerBytesMax, cancellationToken);
            return answer;
        }
    }
}
