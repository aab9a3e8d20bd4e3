using Amazon.S3;
using Amazon.S3.Model;

namespace Growr.Features.Backups.Places;

/// <summary>
/// Sends one file to a bucket in parts. The file appears only when the bucket has joined them. After a failure they
/// stay in the bucket, unlisted, until <see cref="BucketPlace.AbortUploadsAsync"/> removes them.
/// </summary>
/// <remarks>Source: Amazon S3 User Guide, "Multipart upload limits", and the API's CompleteMultipartUpload.</remarks>
/// <param name="client">Repeats a request that has failed once.</param>
/// <param name="address">The bucket.</param>
/// <param name="name">The file.</param>
/// <param name="silence">Ends a request, unless progress puts it off.</param>
/// <param name="patience">How long a request can go without progress.</param>
internal sealed class PartUpload(
    AmazonS3Client client, BucketAddress address, string name, CancellationTokenSource silence, TimeSpan patience)
{
    public const int PartsMax = 10_000;

    // Amazon says that joining the parts can take several minutes.
    private const int PatienceForJoining = 10;

    private string Key => address.Prefix + name;

    /// <summary>The size of all parts but the last. Cloudflare R2 refuses parts of different sizes.</summary>
    public static int PartBytesFor(long fileBytes, int partBytesMin) =>
        (int)Math.Max(partBytesMin, (fileBytes + PartsMax - 1) / PartsMax);

    public async Task SendAsync(Stream content, int partBytesMin, Action<long> sent)
    {
        var upload = await client.InitiateMultipartUploadAsync(address.Bucket, Key, silence.Token);
        var buffer = new byte[PartBytesFor(content.Length, partBytesMin)];
        var parts = new List<PartETag>();
        while (content.Position < content.Length)
        {
            var before = content.Position;
            var part = new ArraySegment<byte>(buffer, 0, (int)Math.Min(buffer.Length, content.Length - before));
            await content.ReadExactlyAsync(part, silence.Token);
            parts.Add(await SendPartAsync(upload.UploadId, parts.Count + 1, part, bytes => sent(before + bytes)));
        }
        await JoinAsync(upload.UploadId, parts);
    }

    private async Task<PartETag> SendPartAsync(string upload, int number, ArraySegment<byte> part, Action<long> sent)
    {
        using var content = new MemoryStream(part.Array!, 0, part.Count);
        var answer = await client.UploadPartAsync(new()
        {
            BucketName = address.Bucket,
            Key = Key,
            UploadId = upload,
            PartNumber = number,
            PartSize = part.Count,
            InputStream = content,
            MD5Digest = await BucketPlace.ChecksumOfAsync(content, silence.Token),
            UseChunkEncoding = false,
            StreamTransferProgress = (_, progress) => Advance(progress.TransferredBytes),
        }, silence.Token);
        Advance(part.Count);
        return new(number, answer.ETag);

        void Advance(long bytes)
        {
            silence.CancelAfter(patience);
            sent(bytes);
        }
    }

    private async Task JoinAsync(string upload, List<PartETag> parts)
    {
        silence.CancelAfter(patience * PatienceForJoining);
        var joined = await client.CompleteMultipartUploadAsync(new()
        {
            BucketName = address.Bucket,
            Key = Key,
            UploadId = upload,
            PartETags = parts,
        }, silence.Token);
        // The status 200 is sent before the work is done, so only the body shows a success.
        if (string.IsNullOrEmpty(joined.ETag))
            throw new UserError($"The bucket {address} has not joined the parts of {name}. Check its free space.");
    }
}
