using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>An office comes back after a long time.</summary>
internal static class RecoveryScenes
{
    public static async Task PlayAsync(FormWalk walk)
    {
        var machine = new MachineClock();
        await using var portal = await PortalNode.StartAsync(machine.Host);
        var scene = await new Scene(walk, portal, await Lender.FoundAsync(portal.Api.Gate)).OpenAsync();
        machine.DaysAhead = 40;
        await scene.SeeAsync("date");
    }
}
