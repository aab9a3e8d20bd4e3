using System.Collections.Concurrent;
using System.Diagnostics;
using Growr.Features.Backups.Places;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Backup.Scheduled;

/// <summary>SeaweedFS on loopback, with one bucket and one pair of keys.</summary>
public sealed class SeaweedServer : IAsyncLifetime
{
    public const string AccessKey = "office", SecretKey = "a/secret+of+the+test";

    private readonly TestFolder _folder = new();
    private readonly ConcurrentQueue<string?> _log = [];
    private readonly Dictionary<string, (int Http, int Grpc)> _ports = ((string[])["master", "volume", "filer", "s3"])
        .ToDictionary(part => part, _ => (FreePort.Find(), FreePort.Find()));
    private Process? _process;

    public string Url => $"http://127.0.0.1:{_ports["s3"].Http}/backups";

    /// <param name="rest">Follows the bucket's address.</param>
    /// <param name="secretKey">The right one by default.</param>
    internal BucketPlace Place(string rest, string secretKey = SecretKey) =>
        new(BucketAddress.Parse(Url + rest), AccessKey, secretKey);

    public async ValueTask InitializeAsync()
    {
        _folder.Write("s3.json", $$"""
            { "identities": [{ "name": "office", "actions": ["Admin"],
              "credentials": [{ "accessKey": "{{AccessKey}}", "secretKey": "{{SecretKey}}" }] }] }
            """);
        string[] arguments =
        [
            "-logtostderr", "server", "-dir=.", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false",
            "-master.peers=none", "-volume.max=100", "-volume.minFreeSpace=0", "-filer.localSocket=filer.sock",
            "-s3", "-s3.config=s3.json", "-s3.port.iceberg=0", "-s3.localSocket=s3.sock",
            .. _ports.Select(part => $"-{part.Key}.port={part.Value.Http}"),
            .. _ports.Select(part => $"-{part.Key}.port.grpc={part.Value.Grpc}"),
        ];
        _process = Process.Start(new ProcessStartInfo(Path.Combine(Sources.Root, "tests/.bucket/bin/weed"), arguments)
        {
            WorkingDirectory = _folder.Path,
            RedirectStandardError = true,
        })!;
        _process.ErrorDataReceived += (_, line) => _log.Enqueue(line.Data);
        _process.BeginErrorReadLine();
        foreach (var ready in (string[])["Start Seaweed S3 API Server", "added volume server"])
            await Wait.UntilAsync(() => Log().Contains(ready, StringComparison.Ordinal), Log);
        using var client = BucketClient.Of(BucketAddress.Parse(Url), AccessKey, SecretKey);
        await client.PutBucketAsync("backups");
    }

    public async ValueTask DisposeAsync()
    {
        _process?.Kill();
        await (_process?.WaitForExitAsync() ?? Task.CompletedTask);
        _process?.Dispose();
        // No option moves these sockets.
        foreach (var (part, ports) in _ports) File.Delete($"/tmp/seaweedfs-{part}-grpc-{ports.Grpc}.sock");
        _folder.Dispose();
    }

    private string Log() => string.Join('\n', _log);
}
