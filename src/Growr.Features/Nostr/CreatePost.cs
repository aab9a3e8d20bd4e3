using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Features.Projects;
using Growr.Features.Registers;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Nostr;

/// <summary>
/// Publishes a post of a public project on Nostr. It cannot be taken back. VALIDATION if it contains the name of a
/// member, a phone number, an e-mail address or a DID. The post waits until a relay has it.
/// </summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Text">The post, up to 2,000 characters.</param>
/// <param name="NamesNobody">True to confirm that single words which are also names of members mean no member. Two
/// parts of one member's name are refused in any case.</param>
[Needs(Act.ManageProjects), Costly, OnRepeat(Repeat.RunAgain)]
internal sealed record CreatePost(ProjectKey ProjectKey, string Text, bool NamesNobody = false) : Command<NostrPost>
{
    protected override Task<NostrPost> RunAsync(Call call) => call.SignAsync(ProjectKey, async project =>
    {
        var (store, id, text) = (call.Get<AccountsStore>(), call.NewId("post"), StrangerText.Printable(Text));
        if (text.Length is 0 or > CharsMax)
            throw RefusedError.Invalid("text", $"A post needs 1 to {CharsMax} characters.");
        var row = await store.DoAsync(db => db.NostrEvents.FindAsync(id).AsTask());
        if (row is null)
        {
            await CheckAsync(call, project, text);
            row = await store.DoAsync(db => StoreAsync(call, db, id, text)) ?? throw new RefusedError(
                Codes.LimitExceeded, $"A project can publish {PerDayMax} posts a day. Try again tomorrow.");
        }
        call.Get<Courier>().Wake(new(call.Tenant, IsForGivers: false));
        return row.ProjectKey == ProjectKey.Value && row.Text("content") == text
            ? NostrPost.Of(row)
            : throw RefusedError.CommandReused;
    });

    private async Task CheckAsync(Call call, ProjectShown project, string text)
    {
        if (await call.Get<Profiles>().FollowAsync(project) is not { Name: { } name })
            throw new RefusedError(Codes.IllegalState, "Publish the project's profile first.");
        // The project's own addresses look like an e-mail address and an ID.
        var rest = text.Replace(call.Get<ProjectIdentities>().AddressOf(name), " ", StringComparison.Ordinal)
            .Replace(ProjectKey.Value, " ", StringComparison.Ordinal);
        if (await new PublicText(rest).RefusalAsync(call.Get<People>().AllAsync(call.Tenant), NamesNobody) is { } no)
            throw new RefusedError(no with { Field = "text" });
    }

    private async Task<EventRow?> StoreAsync(Call call, AccountsDb db, string id, string text)
    {
        var latest = await db.PostsOf(call.Tenant, ProjectKey).Select(row => row.At).Take(PerDayMax).ToListAsync();
        if (latest.Count == PerDayMax && latest[^1] > call.Now.AddDays(-1)) return null;
        var at = call.Now.After(latest.FirstOrDefault());
        var signed = call.Get<ProjectIdentities>().KeyOf(call.Tenant, ProjectKey)
            .Sign(EventKinds.Post, at.ToUnixTimeSeconds(), [], text);
        return db.Add(EventRow.Of(call.Tenant, ProjectKey, signed, at, id: id)).Entity;
    }

    private const int CharsMax = 2_000;

    /// <summary>Relays ban an address that floods them, and all organizations of a node share it.</summary>
    internal const int PerDayMax = 20;
}
