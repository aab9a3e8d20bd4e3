using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.MemberFiles;

/// <summary>A file is for its member, for admins and auditors, and for the agent who visits the member.</summary>
internal static class FileRights
{
    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public static async Task<User> MemberInReachAsync(this Call call, ActorId id, bool orErased = false) =>
        await call.Get<UserAccounts>().FindAsync(id) is { Type: UserType.Borrower } member
        && member.Tenant == call.Tenant && !call.IsOthers(member) && (call.Scope != Scope.Self || id == call.User)
        && (orErased || member.Status is not (UserStatus.Erased or UserStatus.Left))
            ? member
            : throw RefusedError.NotFound("No such borrower.");

    /// <exception cref="RefusedError">NOT_FOUND; ILLEGAL_STATE while the organization keeps no files.</exception>
    public static async Task<User> MemberToChangeAsync(this Call call, ActorId id)
    {
        var member = await call.MemberInReachAsync(id);
        return call.Organization.FileRules is { AreKept: true }
            ? member
            : throw new RefusedError(
                Codes.IllegalState, "Members' files are turned off. An admin can turn them on in the settings.");
    }
}
