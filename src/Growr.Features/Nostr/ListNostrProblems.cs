using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Nostr;

/// <summary>The projects of your organization whose profile or posts wait, and why.</summary>
[Named("nostrProblems"), Needs(Act.ManageProjects)]
internal sealed record ListNostrProblems : ListQuery<Page<NostrDelay>>
{
    protected override async Task<Page<NostrDelay>> RunAsync(Call call)
    {
        if (!call.Get<NostrSettings>().IsOn) return this.EmptyPage<NostrDelay>();
        var all = await call.Get<AccountsStore>().DoAsync(db => ReadAsync(db, call.Tenant.Value));
        return this.PageOf(all.DistinctBy(KeyOf), "delay/", KeyOf);
    }

    private static string KeyOf(NostrDelay delay) => $"{delay.ProjectKey}/{delay.Problem}";

    private static async Task<List<NostrDelay>> ReadAsync(AccountsDb db, string tenant)
    {
        var held = await db.NostrProfiles.Where(row => row.TenantId == tenant && row.IsHeld).ToListAsync();
        var waiting = await db.NostrEvents
            .Where(row => row.DueAt != null && row.TenantId == tenant && row.Relays == null && row.Problem != null)
            .Select(row => new { row.ProjectKey, row.Problem, row.Reason }).Distinct().ToListAsync();
        return
        [
            .. held.Select(row => new NostrDelay(new(row.ProjectKey), NostrProblem.NamesMember, null)),
            .. waiting.Select(row => new NostrDelay(new(row.ProjectKey), row.Problem!.Value, row.Reason)),
        ];
    }
}

/// <summary>Why something of a project is not on Nostr yet.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Problem">What is wrong.</param>
/// <param name="Reason">The words of the relay that refused it; null for other problems.</param>
internal sealed record NostrDelay(ProjectKey ProjectKey, NostrProblem Problem, string? Reason);
