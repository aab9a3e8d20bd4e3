using Growr.Actors.Tenancy;
using Growr.Features.Projects;

namespace Growr.Features.Nostr;

/// <summary>Who may read and write what a project has on Nostr.</summary>
internal static class NostrAccess
{
    public static RefusedError NoSuchProject => RefusedError.NotFound("No such project.");

    public static RefusedError NotPublic => new(Codes.IllegalState,
        "Only a public project that has been activated can be on Nostr. A sandbox publishes nothing.");

    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public static async Task<ProjectShown> SeenProjectAsync(this Call call, ProjectKey key) =>
        await call.FindAnyProjectAsync(key) ?? throw NoSuchProject;

    public static bool Manages(this Call call, ProjectShown project) =>
        call.Tenant == project.OrganizationId && call.May(Act.ManageProjects);

    /// <summary>Runs work that signs for a project of the caller, if that may be on Nostr.</summary>
    public static Task<T> SignAsync<T>(this Call call, ProjectKey key, Func<ProjectShown, Task<T>> work) =>
        call.Get<Profiles>().InTurnAsync(call.OwnTenant, key, project =>
            !call.Get<NostrSettings>().IsOn
                ? throw new RefusedError(Codes.IllegalState, "This node is not on Nostr. Ask its operator.")
                : call.Get<ProjectIdentities>().IsOnNostr(project) ? work(project) : throw NotPublic);

    /// <summary>One page of rows, newest first. No two rows of a list have the same time.</summary>
    public static Task<Page<T>> NewestAsync<T>(
        this IPaging paging, Func<DateTimeOffset, int, Task<List<T>>> readBefore, Func<T, DateTimeOffset> at)
        where T : class => paging.ReadAsync<T>("before/", async (after, size) =>
        {
            var before = after is null ? DateTimeOffset.MaxValue
                : long.TryParse(after, out var ticks) && ticks >= 0 && ticks <= DateTimeOffset.MaxValue.Ticks
                    ? new DateTimeOffset(ticks, TimeSpan.Zero)
                    : throw Paging.NoCursor;
            var found = await readBefore(before, size + 1);
            return ([.. found.Take(size)], found.Count > size);
        }, one => $"{at(one).UtcTicks}");

    /// <summary>Now as tables store it, or just after the last row if that is later.</summary>
    public static DateTimeOffset After(this DateTimeOffset now, DateTimeOffset last) =>
        DateTimeOffset.FromUnixTimeMilliseconds(
            Math.Max(now.ToUnixTimeMilliseconds(), last.ToUnixTimeMilliseconds() + 1));
}
