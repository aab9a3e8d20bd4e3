using Growr.Actors.Tenancy;

namespace Growr.Features.Nostr;

/// <summary>
/// Publishes the Nostr profile of a public project, and sends its latest 100 posts again. Activating or changing a
/// project publishes its profile anyway; use this if that was held back, or if a relay has lost it. VALIDATION if the
/// project's texts name a member.
/// </summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="NamesNobody">True to confirm that single words which are also names of members mean no member.</param>
[Needs(Act.ManageProjects), Costly, OnRepeat(Repeat.OwnAnswer)]
internal sealed record CreateProfile(ProjectKey ProjectKey, bool NamesNobody = false) : Command<NostrProfile>
{
    protected override Task<NostrProfile> RunAsync(Call call) => call.SignAsync(ProjectKey, async project =>
    {
        await call.Get<Profiles>().PublishAsync(project, NamesNobody);
        return (await NostrProfile.FindAsync(call, project))!;
    });

    protected override Task<NostrProfile> RepeatAsync(Call call) =>
        call.SignAsync(
            ProjectKey, async project => await NostrProfile.FindAsync(call, project) ?? await base.RepeatAsync(call));
}
