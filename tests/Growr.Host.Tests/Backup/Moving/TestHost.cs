using System.Net;
using Growr.Actors.Common;
using Growr.Features.Backups.Archives;
using Growr.Features.Core;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Host.Tests.Backup.Moving;

/// <summary>A node that organizations leave and join. Its place is empty until it starts, or one arrives.</summary>
internal sealed class TestHost(string? database = null) : IAsyncDisposable
{
    private readonly TestFolder _folder = new();
    private GrowrNode? _node;

    public NodePlace Place => new(Path.Combine(_folder.Path, "data"), database);

    public TestClock Clock { get; } = new();

    public TestLog Log { get; } = new();

    public Func<NodeSettings, NodeSettings> Changed { get; init; } = usual => usual;

    public GrowrNode Node => _node!;

    public async Task<Gate> StartAsync(bool waitsForBooks = true)
    {
        _node = await OwnNode.StartAsync(Changed(new()
        {
            DataFolder = Place.Folder,
            Database = database,
            Clock = Clock,
            Log = Log,
            Http = new(IPAddress.Loopback, 0),
            PublicUrl = "https://host.example",
            AsksLoopback = true,
        }));
        await _node.ServeAsync();
        await _node.IdleAsync(waitsForBooks);
        return _node.Get<Gate>();
    }

    public async Task StopAsync()
    {
        if (_node is null) return;
        await _node.IdleAsync();
        await _node.DisposeAsync();
        _node = null;
    }

    public Lender Find(Lender before) =>
        new(Node.Get<Gate>(), before.Tenant) { Project = before.Project, Agent = before.Agent };

    public List<string> PublicHashes(TenantId tenant) => [.. Node.BooksOf(tenant).Handles
        .Where(book => book.Kind.IsPublic).Select(book => book.Core.Head.TreeHash.ToHex())];

    /// <summary>Each event, row and document, as its owner, its table and its values.</summary>
    public List<string> Rows()
    {
        using var snapshot = new NodeSnapshot(Place, new());
        return [.. from part in snapshot.Parts(Composition.Features, Progress.None)
                   let batch = RowBatch.In(part)
                   from row in batch?.Rows ?? []
                   select $"{batch.Owner} {batch.Table} {System.Text.Json.JsonSerializer.Serialize(row)}"];
    }

    public async ValueTask DisposeAsync()
    {
        await (_node?.DisposeAsync() ?? ValueTask.CompletedTask);
        _folder.Dispose();
    }
}
