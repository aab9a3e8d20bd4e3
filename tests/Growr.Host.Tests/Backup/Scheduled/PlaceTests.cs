using System.Collections.Concurrent;
using System.Security.Cryptography;
using Amazon.S3;
using Growr.Features.Backups;
using Growr.Features.Backups.Places;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Backup.Scheduled;

[Requires(Need.Tools)]
public sealed class PlaceTests(SeaweedServer server) : IClassFixture<SeaweedServer>, IDisposable
{
    private const string Name = "growr-file";
    private const int PartBytes = 5 << 20;

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory, InlineData(true), InlineData(false)]
    public async Task A_file_is_stored_with_progress_and_is_listed_read_and_deleted(bool isBucket)
    {
        var place = PlaceOf(isBucket, "/Ahero Growers/é+1");
        var (content, sent) = (RandomNumberGenerator.GetBytes(BucketPlace.RangeBytes + 1), new List<long>());

        await place.PutAsync(Name, new MemoryStream(content), sent.Add, default);

        Assert.True(sent is [_, _, .., var last] && last == content.Length);
        Assert.Equal([new(Name, content.Length)], (await place.ListAsync(default)).ToList());
        await using (var file = place.Open(Name, content.Length, default))
            Assert.Equal(SHA256.HashData(content), await SHA256.HashDataAsync(file));
        Assert.Equal(HashOf(content), await place.HashAsync(Name, content.Length, default));
        Assert.Null(await place.DeleteAsync(Name, default));
        Assert.Empty(await place.ListDeletedAsync("growr-", default));
        Assert.Empty(await place.ListAsync(default));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task An_upload_that_is_cut_leaves_no_file(bool isBucket)
    {
        var place = PlaceOf(isBucket, "/cut");
        using var stop = new CancellationTokenSource();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => place.PutAsync(Name, new MemoryStream(new byte[4 << 20]), _ => stop.Cancel(), stop.Token));
        Assert.Empty(await place.ListAsync(default));
    }

    [Theory, InlineData(2 * PartBytes), InlineData(2 * PartBytes + 1)]
    public async Task A_large_file_goes_in_parts_and_comes_back_whole(int bytes)
    {
        var place = InParts($"parts-{bytes}");
        var content = RandomNumberGenerator.GetBytes(bytes);
        var sent = new ConcurrentQueue<long>();

        await place.PutAsync(Name, new MemoryStream(content), sent.Enqueue, default);

        Assert.Equal(bytes, sent.Max());
        Assert.Equal([new(Name, bytes)], (await place.ListAsync(default)).ToList());
        Assert.Equal(HashOf(content), await place.HashAsync(Name, bytes, default));
        using var client = Client();
        // Only a file that was joined from parts has a hyphen in its tag.
        Assert.Contains("-", (await client.GetObjectMetadataAsync("backups", $"parts-{bytes}/{Name}")).ETag);
    }

    [Fact]
    public async Task The_next_backup_removes_the_parts_of_an_interrupted_one_but_not_those_of_another_writer()
    {
        var place = InParts("abandoned");
        var clock = new TestClock();
        var state = new BackupState();
        var keeper = new BackupKeeper(place, ModelNode.Id, clock, change => Task.FromResult(state = change(state)));
        var backup = new BackupName(ModelNode.Id, Number: 0, clock.GetUtcNow(), "11111111", IsDamaged: false);
        var others = $"abandoned/{(backup with { Number = 9 }).Archive}";
        using var client = Client();
        await client.InitiateMultipartUploadAsync("backups", others);
        using var stop = new CancellationTokenSource();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => StoreAsync(_ => stop.Cancel(), stop.Token));
        Assert.Empty(await place.ListAsync(default));
        Assert.Equal(2, (await UploadsAsync()).Count);

        var stored = await StoreAsync(_ => { }, CancellationToken.None);

        Assert.Equal([others], await UploadsAsync());
        Assert.Equal(stored.Archive, Assert.Single(state.Kept).Name);
        Assert.Empty(state.Notes());

        Task<BackupName> StoreAsync(Action<string> tell, CancellationToken token) => keeper.StoreAsync(backup,
            full: null, new MemoryStream(new byte[PartBytes + 1]), new MemoryStream([1]), readsBack: true, tell, token);

        async Task<List<string>> UploadsAsync() => (await client.ListMultipartUploadsAsync("backups", "abandoned/"))
            .MultipartUploads.ConvertAll(upload => upload.Key);
    }

    [Theory]
    [InlineData("", "wrong", "refuses the access key (SignatureDoesNotMatch)")]
    [InlineData("-gone", SeaweedServer.SecretKey, "backups-gone does not exist")]
    public async Task A_wrong_key_or_bucket_is_explained(string rest, string key, string said) => Assert.Contains(
        said, (await Assert.ThrowsAsync<UserError>(() => server.Place(rest, key).ListAsync(default))).Message);

    private static string HashOf(byte[] content) => Convert.ToHexStringLower(SHA256.HashData(content));

    private BucketPlace InParts(string folder) =>
        new(BucketAddress.Parse($"{server.Url}/{folder}"), SeaweedServer.AccessKey, SeaweedServer.SecretKey)
        {
            PartBytes = PartBytes,
        };

    private AmazonS3Client Client() =>
        BucketClient.Of(BucketAddress.Parse(server.Url), SeaweedServer.AccessKey, SeaweedServer.SecretKey);

    private IBackupPlace PlaceOf(bool isBucket, string prefix) =>
        isBucket ? server.Place(prefix) : new FolderPlace(_folder.Path);
}
