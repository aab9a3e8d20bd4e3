using Growr.Actors.Tenancy;
using Growr.Features.Backups.Archives;

namespace Growr.Features.Backups;

/// <summary>
/// How far the node has come with the last copy that `growr restore --add --live` has handed to it. It is null before
/// the node has begun with one, and a day after the last step.
/// </summary>
[Named("incomingOrganization"), Needs(Act.ManageNode)]
internal sealed record GetIncomingOrganization : Query<IncomingOrganization?>
{
    protected override Task<IncomingOrganization?> RunAsync(Call call)
    {
        var last = call.Node.PersonKeys.Custody.Read<IncomingOrganization>(IncomingJob.StateName)?.Content;
        return Task.FromResult(call.Node.Now - last?.At < TimeSpan.FromDays(1) ? last : null);
    }
}

/// <summary>An organization that a running node takes in.</summary>
/// <param name="OrganizationId">ID of the organization.</param>
/// <param name="Stage">The step that the node has reached.</param>
/// <param name="At">When it reached that step.</param>
internal sealed record IncomingOrganization(TenantId OrganizationId, IncomingStage Stage, DateTimeOffset At);

/// <summary>The steps of taking in an organization.</summary>
internal enum IncomingStage
{
    /// <summary>Its copy is being checked, and compared with the node.</summary>
    Checking,

    /// <summary>Its data is being stored.</summary>
    Storing,

    /// <summary>It is an organization of this node.</summary>
    Done,

    /// <summary>It was not taken in. The log has the reason.</summary>
    Failed,
}
