using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Timelines;

/// <summary>Timelines and notes are for admins, and for the agent who visits the borrower.</summary>
internal static class TimelineAccess
{
    /// <exception cref="RefusedError">FORBIDDEN for all but staff; NOT_FOUND.</exception>
    public static async Task<User> BorrowerInReachAsync(this Call call, ActorId id)
    {
        call.Needs(Scope.OwnOrganization, Scope.AssignedBorrowers);
        return await call.Get<UserAccounts>().FindAsync(id) is { Type: UserType.Borrower } user
            && user.Tenant == call.Tenant && !call.IsOthers(user)
                ? user
                : throw RefusedError.NotFound("No such borrower.");
    }

    public static bool MayRemove(this Call call, NoteRow note) =>
        call.Scope == Scope.OwnOrganization || note.AuthorId == call.User.Value;
}
