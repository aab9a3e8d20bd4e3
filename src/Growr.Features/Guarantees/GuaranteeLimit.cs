using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Guarantees;

/// <summary>The most that a member may stand for in all guarantees together.</summary>
/// <param name="Amount">The limit; null for none.</param>
/// <param name="IsOwn">True if it was set for this member, and is not the organization's default.</param>
/// <param name="Free">What is left of it after the member's `exposure`s; null without a limit or a member.</param>
internal sealed record GuaranteeLimit(Money? Amount, bool IsOwn, Money? Free);

/// <summary>The limit on a member's guarantees.</summary>
/// <param name="UserId">For admins and auditors: the member, or null for the organization's default. Members get their
/// own.</param>
[Named("guaranteeLimit"), Needs(Act.ReadLoans), ForKeys(ApiRight.ManageMembers)]
internal sealed record GetGuaranteeLimit(ActorId? UserId = null) : Query<GuaranteeLimit>
{
    protected override async Task<GuaranteeLimit> RunAsync(Call call)
    {
        call.Needs(Scope.Self, Scope.OwnOrganization);
        return await call.Get<GuaranteeLimits>().OfAsync(call.Tenant,
            call.Scope == Scope.Self ? call.User : UserId is { } id ? (await call.MemberAsync(id)).Id : null);
    }
}

internal static class GuaranteeMembers
{
    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public static async Task<User> MemberAsync(this Call call, ActorId id) =>
        await call.Get<UserAccounts>().FindAsync(id)
            is { Type: UserType.Borrower, Status: not UserStatus.Erased } member && member.Tenant == call.Tenant
            ? member
            : throw RefusedError.NotFound("No such borrower.");
}
