using Growr.Actors.Tenancy;
using Growr.Features.Tenancy;

namespace Growr.Features.Backups;

/// <summary>
/// An operator's last request to take an organization back to a backup (`growr restore --organization`); null if there
/// was none. Admins can ask about their own organization.
/// </summary>
[Named("goingBack"), Needs(Act.ManageUsers), Essential]
internal sealed record GetGoingBack(TenantId OrganizationId) : Query<GoingBackView?>
{
    protected override Task<GoingBackView?> RunAsync(Call call) => Task.FromResult(
        call.Governed(OrganizationId).GoingBack is { } back
            ? new GoingBackView(back.Id, back.BackupAt, back.NoticeEndsAt, back.Stage, back.IsAllowed,
                call.Scope == Scope.AdminsOfAnyOrganization ? back.KeptIn : null, back.HasGivenUp)
            : null);
}

/// <summary>A request to take one organization back to a backup.</summary>
/// <param name="Id">ID of the request.</param>
/// <param name="BackupAt">When the backup was made. Later work is lost.</param>
/// <param name="NoticeEndsAt">When it goes back without approval.</param>
/// <param name="Stage">The step that the node has reached.</param>
/// <param name="IsAllowed">Whether its admins have approved it, or damage has stopped the organization.</param>
/// <param name="KeptIn">For operators: the folder with the state from before, which is kept for 30 days.</param>
/// <param name="HasGivenUp">Whether the node has stopped trying while the data is half replaced. The organization stays
/// stopped until an operator hands over a backup again.</param>
internal sealed record GoingBackView(
    string Id, DateTimeOffset BackupAt, DateTimeOffset NoticeEndsAt, GoingBackStage Stage, bool IsAllowed,
    string? KeptIn, bool HasGivenUp);
