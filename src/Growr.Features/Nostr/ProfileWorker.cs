using System.Collections.Concurrent;
using Growr.Actors.Books;
using Growr.Features.Core.Work;
using Growr.Features.Nostr.Gifts;
using Growr.Features.Registers;

namespace Growr.Features.Nostr;

/// <summary>Looks at the profile of each project whose row in the book has changed, and at all after a start.</summary>
internal sealed class ProfileWorker(GrowrNode node, NostrSettings settings, Profiles profiles, GiftInvoices gifts)
    : Worker(node, "Nostr profiles of")
{
    private readonly GrowrNode _node = node;
    private readonly ConcurrentDictionary<TenantId, HashSet<string>> _seen = [];

    public override IReadOnlyCollection<string> Kinds { get; } = [EntityKinds.Projects];

    public override bool IsForEveryOrganization => true;

    public override Task StartedAsync(CancellationToken cancellationToken) =>
        settings.IsOn ? base.StartedAsync(cancellationToken) : Task.CompletedTask;

    public override Task<WorkerActor.Wake[]> FindAsync() => Task.FromResult<WorkerActor.Wake[]>(
        [.. _node.OrganizationsHere.Select(one => new WorkerActor.Wake(one.Id.Value, one.Id))]);

    protected override async Task<TimeSpan?> RunAsync(string line, CancellationToken stop)
    {
        await Task.Delay(Gathering, stop);
        var tenant = new TenantId(line);
        if (!_node.Serves(tenant) || _node.IsSandbox(tenant) || _node.IsSuspended(tenant)) return null;
        var (books, hasWallet) = (_node.BooksOf(tenant), await gifts.HasHadWalletAsync(tenant));
        await books.WholeAsync();
        var marks = books.ReadIfSound("projects", book => book.Rows(BookKeys.AllProjects)).ToDictionary(
            row => Convert.ToBase64String(ShortHashes.Sha256($"{hasWallet} {row.Value.ToJsonString()}")),
            row => new ProjectKey(row.Value.Text("key")));
        foreach (var mark in marks.Keys.Except(_seen.GetValueOrDefault(tenant) ?? []))
            await profiles.InTurnAsync(tenant, marks[mark], profiles.FollowAsync);
        _seen[tenant] = [.. marks.Keys];
        return null;
    }

    /// <summary>Every loan is an event of its project, and must not cost a round.</summary>
    private static readonly TimeSpan Gathering = TimeSpan.FromMilliseconds(100);
}
