using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>
/// Who may sign in under an organization's host name. Whoever controls the name can read what is typed there, so an
/// account that opens more than this organization is treated as one that does not exist.
/// </summary>
internal static class OwnPeople
{
    public static bool MayEnter(this UserRow row, TenantId? site) =>
        site is null || (new TenantId(row.TenantId) == site && IsOnlyMember(row.Type, row.HasOperatorRights));

    public static bool MayEnter(this User user, TenantId site) =>
        user.Tenant == site && IsOnlyMember(user.Type, user.HasOperatorRights);

    private static bool IsOnlyMember(UserType type, bool hasOperatorRights) =>
        UserLifecycle.IsMember(type) && !hasOperatorRights;
}
