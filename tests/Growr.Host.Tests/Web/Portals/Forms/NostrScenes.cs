using Growr.Features.Nostr;
using Growr.Features.Projects;
using Growr.Host.Tests.Features.Nostr;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>The forms that need a relay.</summary>
internal static class NostrScenes
{
    public static async Task PlayAsync(FormWalk walk)
    {
        await using var house = new NostrHouse();
        await house.InitializeAsync();
        var project = await NostrProject.ActivateAsync(house);
        await project.Lender.DoAsync(new UpdateProject(project.Key, new() { Description = "Led by Juma Omondi" }));
        await walk.AtAsync(await project.OfficeAsync(), $"office/projects/{project.Key}/posts");
        await project.Lender.DoAsync(new HideReplies(project.Key));
        await walk.AtAsync(await project.OfficeAsync(), $"office/projects/{project.Key}/posts");
    }
}
