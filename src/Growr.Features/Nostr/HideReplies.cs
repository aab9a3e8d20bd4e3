using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;

namespace Growr.Features.Nostr;

/// <summary>
/// Hides all replies to a project's posts on this node from everybody but its admins, or shows them again. They stay on
/// the relays. Returns whether they are hidden now.
/// </summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="IsHidden">False to show them again.</param>
[Needs(Act.ManageProjects), OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record HideReplies(ProjectKey ProjectKey, bool IsHidden = true) : Command<bool>
{
    // All or none: a stranger gets a new key for nothing, and hiding one reply would confirm the name in it.
    protected override Task<bool> RunAsync(Call call) => call.SignAsync(ProjectKey, async _ =>
    {
        return await call.Get<AccountsStore>().DoAsync(async db =>
        {
            var profile = await db.NostrProfiles.FindAsync(call.Tenant.Value, ProjectKey.Value)
                ?? throw new RefusedError(Codes.IllegalState, "Publish the project's profile first.");
            string[] content = ["hide replies", ProjectKey.Value, $"{IsHidden}"];
            if (!(await call.Get<DoneCommands>().TakeAsync(db, call, content)).OrThrow())
                profile.HidesReplies = IsHidden;
            return profile.HidesReplies;
        });
    });
}
