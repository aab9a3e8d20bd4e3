using Amazon.Runtime;
using Amazon.S3;
using Growr.Node.Outbound;

namespace Growr.Features.Backups.Places;

/// <summary>Sets up Amazon's client so that it uses only the given server and keys.</summary>
internal static class BucketClient
{
    public static AmazonS3Client Of(BucketAddress address, string accessKey, string secretKey)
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
            HttpClientFactory = new Connections(address.Server),
        });
    }

    private sealed class Connections(Uri server) : HttpClientFactory
    {
        public override HttpClient CreateHttpClient(IClientConfig clientConfig) =>
            OperatorHttp.To(server, Timeout.InfiniteTimeSpan);
    }
}
