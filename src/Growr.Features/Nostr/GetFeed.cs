using System.Collections.Immutable;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Nostr;

/// <summary>
/// The posts of a project on Nostr, newest first. Its admins also see those that wait. Replies are fetched in the
/// background, so new ones appear when you ask again.
/// </summary>
/// <param name="ProjectKey">Key of the project.</param>
[Named("getFeed"), Needs(Act.ReadProjects, WithoutSession = true), ForKeys(ApiRight.ReadProjects)]
internal sealed record GetFeed(ProjectKey ProjectKey) : ListQuery<Page<NostrPost>>
{
    protected override async Task<Page<NostrPost>> RunAsync(Call call)
    {
        var project = await call.SeenProjectAsync(ProjectKey);
        if (!call.Get<ProjectIdentities>().IsOnNostr(project)) return this.EmptyPage<NostrPost>();
        var (isAdmin, replies) = (call.Manages(project), call.Get<ReplyCache>().Of(project.OrganizationId, ProjectKey));
        var showsReplies = isAdmin
            || await call.Get<Profiles>().FindAsync(project.OrganizationId, ProjectKey) is not { HidesReplies: true };
        return await this.NewestAsync(async (before, count) =>
        {
            var rows = await call.Get<AccountsStore>().DoAsync(db => db.PostsOf(project.OrganizationId, ProjectKey)
                .AsNoTracking().Where(row => row.At < before && (isAdmin || row.SentAt != null)).Take(count)
                .ToListAsync());
            return rows.Select(NostrPost.Of)
                .Select(post => showsReplies ? post with { Replies = [.. replies[post.Id]] } : post).ToList();
        }, post => post.At);
    }
}

/// <summary>A post of a project on Nostr.</summary>
/// <param name="Id">ID of its event, in hex.</param>
/// <param name="Text">What the project has written.</param>
/// <param name="At">When it was signed.</param>
/// <param name="IsPublished">Whether a relay has taken it.</param>
/// <param name="Problem">Why it waits; null before the first try, and once it is published.</param>
/// <param name="Replies">The latest replies with a valid signature, oldest first. Only the latest 20 posts have
/// any. After `hideReplies`, only admins get them.</param>
internal sealed record NostrPost(
    string Id, string Text, DateTimeOffset At, bool IsPublished, NostrProblem? Problem,
    ImmutableArray<NostrReply> Replies)
{
    public static NostrPost Of(EventRow row) =>
        new(row.Text("id"), row.Text("content"), row.At, row.SentAt is not null, row.Problem, []);
}

/// <summary>What a stranger has written under a post. Nobody has checked that it is true.</summary>
/// <param name="Npub">The key that has signed it.</param>
/// <param name="Text">Its first 500 characters, without phone numbers and e-mail addresses.</param>
/// <param name="At">The time that its author gives.</param>
internal sealed record NostrReply(string Npub, string Text, DateTimeOffset At);
