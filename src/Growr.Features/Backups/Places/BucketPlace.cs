using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Security.Cryptography;
using Amazon.Runtime;
using Amazon.S3;
using Amazon.S3.Model;
using Growr.Node.Outbound;

namespace Growr.Features.Backups.Places;

/// <summary>Backups in a bucket of S3 or a compatible store.</summary>
internal sealed class BucketPlace(BucketAddress address, string accessKey, string secretKey) : IBackupPlace
{
    public string Name => $"{address}";

    /// <summary>How long a request can go without progress. A slow line can take any time.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>Set for a bucket that an admin has named, which must be public and is not trusted.</summary>
    public OutsideWeb? Web { get; init; }

    /// <summary>A larger file is sent in parts of at least this size. S3 takes parts from 5 MiB.</summary>
    public int PartBytes { get; init; } = 32 << 20;

    public async Task<Dictionary<string, long>> ListAsync(CancellationToken stop)
    {
        var files = new Dictionary<string, long>();
        var request = new ListObjectsV2Request { BucketName = address.Bucket, Prefix = address.Prefix + "growr-" };
        await UseAsync(async (client, silence) =>
        {
            await foreach (var page in client.Paginators.ListObjectsV2(request).Responses
                .WithCancellation(silence.Token))
            {
                foreach (var file in page.S3Objects ?? [])
                    files[file.Key[address.Prefix.Length..]] = file.Size ?? 0;
                if (Web is not null && files.Keys.Sum(name => name.Length) > NamesCharsMax)
                    throw new UserError($"The bucket {address} has too many files. Give the copies their own folder.");
            }
        }, stop);
        return files;
    }

    public Task PutAsync(string name, Stream content, Action<long> sent, CancellationToken stop) =>
        SendsInParts(content.Length)
            ? UseAsync((client, silence) =>
                new PartUpload(client, address, name, silence, Patience).SendAsync(content, PartBytes, sent), stop)
            : PutWholeAsync(name, content, sent, stop);

    public bool SendsInParts(long lengthBytes) => lengthBytes > PartBytes;

    // One page is enough, because this is done before each upload in parts. SeaweedFS gives no dates to choose by.
    public Task<string?> AbortUploadsAsync(string prefix, Func<string, bool> isAbandoned, CancellationToken stop) =>
        RefusalOfAsync(async (client, silence) =>
        {
            var start = address.Prefix + prefix;
            var listed = await client.ListMultipartUploadsAsync(address.Bucket, start, silence.Token);
            var abandoned = (listed.MultipartUploads ?? []).Where(upload =>
                upload.Key?.StartsWith(start, StringComparison.Ordinal) == true
                && isAbandoned(upload.Key[address.Prefix.Length..]));
            foreach (var upload in abandoned)
                await client.AbortMultipartUploadAsync(address.Bucket, upload.Key, upload.UploadId, silence.Token);
        }, stop);

    private Task PutWholeAsync(string name, Stream content, Action<long> sent, CancellationToken stop) =>
        UseAsync(async (client, silence) => await client.PutObjectAsync(new()
        {
            BucketName = address.Bucket,
            Key = address.Prefix + name,
            InputStream = content,
            MD5Digest = await ChecksumOfAsync(content, stop),
            AutoCloseStream = false,
            // Some stores, such as Cloudflare R2, do not implement signed chunks.
            UseChunkEncoding = false,
            StreamTransferProgress = (_, progress) =>
            {
                silence.CancelAfter(Patience);
                sent(progress.TransferredBytes);
            },
        }, silence.Token), stop);

    public Stream Open(string name, long lengthBytes, CancellationToken stop) => new Download(lengthBytes,
        (offset, piece) => UseAsync((client, silence) => ReadAsync(client, silence, name, offset, piece), stop));

    public async Task<string?> HashAsync(string name, long lengthBytes, CancellationToken stop)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var buffer = new byte[Math.Min(lengthBytes, BucketClient.AnswerBytesMax)];
        await UseAsync(async (client, silence) =>
        {
            for (var offset = 0L; offset < lengthBytes; offset += buffer.Length)
            {
                var piece = buffer.AsMemory(0, (int)Math.Min(buffer.Length, lengthBytes - offset));
                await ReadAsync(client, silence, name, offset, piece);
                hash.AppendData(piece.Span);
            }
        }, stop);
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    public Task<string?> DeleteAsync(string name, CancellationToken stop) => RefusalOfAsync(
        (client, silence) => client.DeleteObjectAsync(address.Bucket, address.Prefix + name, silence.Token), stop);

    // One page is enough, because the names of the oldest backups come first.
    public async Task<IReadOnlyList<string>> ListDeletedAsync(string prefix, CancellationToken stop)
    {
        List<S3ObjectVersion>? versions = null;
        await UseAsync(async (client, silence) =>
        {
            var request = new ListVersionsRequest { BucketName = address.Bucket, Prefix = address.Prefix + prefix };
            try { versions = (await client.ListVersionsAsync(request, silence.Token)).Versions; }
            // Many stores have no versions, and the key need not be allowed to list them.
            catch (AmazonS3Exception refusal) when ((int)refusal.StatusCode is < 500 or 501) { versions = []; }
        }, stop);
        return [.. from version in versions ?? []
                   where version is { IsLatest: false, IsDeleteMarker: not true }
                   select version.Key[address.Prefix.Length..]];
    }

    private async Task ReadAsync(
        AmazonS3Client client, CancellationTokenSource silence, string name, long offset, Memory<byte> piece)
    {
        var range = new ByteRange(offset, offset + piece.Length - 1);
        using var answer = await client.GetObjectAsync(
            new() { BucketName = address.Bucket, Key = address.Prefix + name, ByteRange = range }, silence.Token);
        for (var rest = piece; !rest.IsEmpty; silence.CancelAfter(Patience))
            rest = rest[await answer.ResponseStream.ReadAtLeastAsync(rest, 1, true, silence.Token)..];
    }

    private async Task<string?> RefusalOfAsync(
        Func<AmazonS3Client, CancellationTokenSource, Task> work, CancellationToken stop)
    {
        string? reason = null;
        await UseAsync(async (client, silence) =>
        {
            try { await work(client, silence); }
            catch (AmazonS3Exception refusal) { reason = $"{refusal.ErrorCode}, {MessageOf(refusal)}"; }
        }, stop);
        return reason;
    }

    private async Task UseAsync(Func<AmazonS3Client, CancellationTokenSource, Task> work, CancellationToken stop)
    {
        using var client = BucketClient.Of(address, accessKey, secretKey, Web);
        using var silence = CancellationTokenSource.CreateLinkedTokenSource(stop);
        silence.CancelAfter(Patience);
        try { await work(client, silence); }
        catch (Exception fault) when (Explain(fault) is { } reason)
        {
            stop.ThrowIfCancellationRequested();
            throw new UserError($"The bucket {address} {reason}");
        }
    }

    /// <summary>A bucket with Object Lock refuses files and parts without it.</summary>
    public static async Task<string> ChecksumOfAsync(Stream content, CancellationToken stop)
    {
        var hash = await MD5.HashDataAsync(content, stop);
        content.Position = 0;
        return Convert.ToBase64String(hash);
    }

    private static string MessageOf(AmazonS3Exception refusal) =>
        Printable.Text(refusal.Message[..Math.Min(refusal.Message.Length, MessageCharsMax)]);

    private static string? Explain(Exception fault) => fault switch
    {
        OperationCanceledException or TimeoutException => "has stopped answering. Check the connection.",
        AmazonS3Exception refusal => Explain(refusal.StatusCode, refusal.ErrorCode ?? $"{refusal.StatusCode}")
            + $" The provider says: {MessageOf(refusal)}",
        HttpRequestException or IOException or System.Net.Sockets.SocketException =>
            $"cannot be reached: {fault.GetBaseException().Message.TrimEnd('.')}. Check the address and the network.",
        AmazonServiceException or AmazonClientException or System.Xml.XmlException =>
            "does not answer as S3 does. Check the address.",
        _ => null,
    };

    private static string Explain(HttpStatusCode status, string code) => (status, code) switch
    {
        (_, "NoSuchBucket") => "does not exist. Create it, or correct the address.",
        (_, "EntityTooLarge") => "does not take a file of this size. Back up to a folder.",
        (_, "RequestTimeTooSkewed") => "refuses this machine's time. Set the clock.",
        (HttpStatusCode.MovedPermanently, _) or (_, "AuthorizationHeaderMalformed") =>
            "is in another region. Use that region's host, or add ?region=NAME to the address.",
        _ when status == HttpStatusCode.InsufficientStorage || code.Contains("Quota", StringComparison.Ordinal) =>
            "is full. Free space, or raise its quota.",
        (HttpStatusCode.Forbidden or HttpStatusCode.Unauthorized, _) =>
            $"refuses the access key ({code}). Check both keys, and that they can list, read, write and delete.",
        _ => $"answers with the error {code}. Check its settings and its free space.",
    };

    /// <summary>Asks for one range at a time, so no connection idles while a restore works.</summary>
    private sealed class Download(long lengthBytes, Func<long, Memory<byte>, Task> fill) : PieceReader
    {
        private readonly byte[] _buffer = new byte[Math.Min(lengthBytes, RangeBytes)];
        private long _offset;

        [SuppressMessage("Usage", "VSTHRD002", Justification = "Only commands download, and they read synchronously.")]
        protected override ReadOnlyMemory<byte> NextPiece()
        {
            var piece = _buffer.AsMemory(0, (int)Math.Min(_buffer.Length, lengthBytes - _offset));
            if (!piece.IsEmpty) fill(_offset, piece).GetAwaiter().GetResult();
            _offset += piece.Length;
            return piece;
        }
    }

    internal const int RangeBytes = 8 << 20;
    private const int MessageCharsMax = 300;

    // About 8,000 names. A lock of 30 days keeps 1,500.
    private const int NamesCharsMax = 500_000;
}
