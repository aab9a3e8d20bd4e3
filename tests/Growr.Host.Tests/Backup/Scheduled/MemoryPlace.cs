using System.Security.Cryptography;
using Growr.Features.Backups;
using Growr.Features.Backups.Places;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Backup.Scheduled;

/// <summary>A place that keeps only names, sizes and hashes. It can lock young files, and kill its caller.</summary>
internal sealed class MemoryPlace : IBackupPlace
{
    public TestClock Clock { get; } = new();
    public Dictionary<string, long> Files { get; } = [];
    public Dictionary<string, string> Hashes { get; } = [];
    public List<string> Deleted { get; } = [];
    public List<string> Read { get; } = [];

    /// <summary>Answers in place of the stored hash.</summary>
    public Func<string, string?>? ReadInstead { get; set; }

    public int LockDays { get; set; }

    /// <summary>The caller is killed after so many more changes.</summary>
    public int ChangesLeft { get; set; } = int.MaxValue;

    public string Name => "memory";
    public BackupSet Set => new(ModelNode.Id, Files);

    public Task<Dictionary<string, long>> ListAsync(CancellationToken stop) => Task.FromResult(Files.ToDictionary());

    public async Task PutAsync(string name, Stream content, Action<long> sent, CancellationToken stop)
    {
        Files.Add(name, content.Length);
        Hashes[name] = Convert.ToHexStringLower(await SHA256.HashDataAsync(content, stop));
        await ChangedAsync();
    }

    public Task<string?> HashAsync(string name, long lengthBytes, CancellationToken stop)
    {
        Read.Add(name);
        return Task.FromResult(ReadInstead is null ? Hashes[name] : ReadInstead(name));
    }

    public Task<string?> DeleteAsync(string name, CancellationToken stop)
    {
        if (BackupName.Parse(name)!.At.AddDays(LockDays) > Clock.GetUtcNow()) return Task.FromResult<string?>("locked");
        Files.Remove(name);
        Deleted.Add(name);
        return ChangedAsync();
    }

    public Stream Open(string name, long lengthBytes, CancellationToken stop) =>
        new MemoryStream(new byte[Files[name]]);

    private Task<string?> ChangedAsync() =>
        --ChangesLeft == 0 ? throw new OperationCanceledException() : Task.FromResult<string?>(null);
}
