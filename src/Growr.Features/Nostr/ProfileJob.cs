using System.Collections.Concurrent;
using Growr.Actors.Books;
using Growr.Features.Nostr.Gifts;
using Growr.Features.Registers;

namespace Growr.Features.Nostr;

/// <summary>Looks at the profile of each project whose row in the book has changed, and at all after a start.</summary>
internal sealed class ProfileJob(GrowrNode node, NostrSettings settings, Profiles profiles, GiftInvoices gifts)
    : Job<TenantId>("nostr-profiles")
{
    private readonly ConcurrentDictionary<TenantId, HashSet<string>> _seen = [];

    // How often events have woken each organization, and after how many of these its books were last awaited.
    private readonly ConcurrentDictionary<TenantId, long> _events = [];
    private readonly ConcurrentDictionary<TenantId, long> _awaited = [];

    public override IReadOnlyCollection<string> Kinds { get; } = [EntityKinds.Projects];

    public override bool IsOn => settings.IsOn;

    public override Task<IEnumerable<TenantId>> FindAsync() => Found(node.OrganizationsHere.Select(one => one.Id));

    protected override IEnumerable<TenantId> WokenBy(TenantId tenant, IEnumerable<TenantId> waiting)
    {
        _events.AddOrUpdate(tenant, 1, (_, count) => count + 1);
        return [tenant];
    }

    public override async Task<Next> RunAsync(TenantId tenant, CancellationToken stop)
    {
        if (node.IsSandbox(tenant) || node.IsSuspended(tenant)) return Next.Done;
        var (books, hasWallet) = (node.BooksOf(tenant), await gifts.HasFitWalletAsync(tenant));
        // The look of each minute must not wake the books of an idle organization.
        var events = _events.GetValueOrDefault(tenant);
        if (_awaited.GetValueOrDefault(tenant, -1) != events) await books.ListedAsync();
        _awaited[tenant] = events;
        var marks = books.ReadIfSound("projects", book => book.Rows(BookKeys.AllProjects)).ToDictionary(
            row => Convert.ToBase64String(ShortHashes.Sha256($"{hasWallet} {row.Value.ToJsonString()}")),
            row => new ProjectKey(row.Value.Text("key")));
        foreach (var mark in marks.Keys.Except(_seen.GetValueOrDefault(tenant) ?? []))
            await profiles.InTurnAsync(tenant, marks[mark], profiles.FollowAsync);
        _seen[tenant] = [.. marks.Keys];
        return Next.Rest(Gathering);
    }

    /// <summary>Every loan is an event of its project, and must not cost a run.</summary>
    private static readonly TimeSpan Gathering = TimeSpan.FromMilliseconds(100);
}
