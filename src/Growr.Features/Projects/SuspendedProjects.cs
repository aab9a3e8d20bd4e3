using Growr.Actors.Projects;

namespace Growr.Features.Projects;

/// <summary>A suspension pauses the projects of an organization, and only an admin opens them again.</summary>
internal static class SuspendedProjects
{
    public const string Reason = "The organization is suspended.";

    /// <summary>For a project that is paused.</summary>
    public static bool WasPausedBySuspension(this Call call, ProjectKey project) => call.Node.Journal.ReadSome(
            ProjectGateway.IdOf(call.Tenant, project),
            ProjectWire.Types.Where(wire => wire.Type == typeof(ProjectEvents.ProjectDeactivated)))
        is [.., { Event: ProjectEvents.ProjectDeactivated { Reason: Reason } }];
}
