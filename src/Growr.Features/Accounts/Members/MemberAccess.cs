using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>The people whom a caller may handle. Others are not known here, as far as the caller can tell.</summary>
internal static class MemberAccess
{
    public static RefusedError NoSuchUser => RefusedError.NotFound("No such user.");

    public static bool MayBlock(this Call call, User user) =>
        MembershipRules.MayBlock(call.Scope, call.Tenant, user.Type, user.Tenant);

    public static bool MayRead(this Call call, User user) =>
        MembershipRules.MayRead(call.Scope, call.Tenant, user.Type, user.Tenant) && !call.IsOthers(user);

    /// <summary>Whether the caller is an agent, and does not visit this person.</summary>
    public static bool IsOthers(this Call call, User user) =>
        call.Caller.RightTo(Act.ReadUsers) == Scope.AssignedBorrowers && user.AgentId != call.User;

    /// <summary>Whether an operator asks about an organization whose admin has allowed it for now.</summary>
    public static bool IsHelping(this Call call, TenantId organization) =>
        call.Scope == Scope.AdminsOfAnyOrganization
            && call.Node.FindOrganization(organization)?.SupportUntil > call.Now;

    /// <summary>No phone shows that a card's owner exists, and whoever sees its code can sign in as them.</summary>
    /// <exception cref="RefusedError">FORBIDDEN.</exception>
    public static void RequireCardMaker(this Call call)
    {
        if (call.Scope != Scope.UsersOfOwnOrganization || call.Caller.Key is not null)
            throw new RefusedError(
                Codes.Forbidden, "Only admins can add a member without a phone, or make a code for one.");
    }

    /// <exception cref="RefusedError">FORBIDDEN.</exception>
    public static void RequireBorrowerIfKey(this Call call, UserType type)
    {
        if (call.Caller.Key is not null && type != UserType.Borrower)
            throw new RefusedError(Codes.Forbidden, "An API key can manage only borrowers. Sign in as a person.");
    }

    /// <summary>
    /// Whoever gets or redirects a code can act as its member, so a key handles only invitations that a key has made.
    /// </summary>
    /// <exception cref="RefusedError">FORBIDDEN.</exception>
    public static async Task RequireKeysInvitationAsync(this Call call, User user)
    {
        if (call.Caller.Key is not null && !await call.Get<Invitations>().IsAddedByKeyAsync(user.Id))
            throw new RefusedError(
                Codes.Forbidden, "An API key can change only invitations that a key has made. Sign in as a person.");
    }

    /// <summary>Somebody else whom the caller may block.</summary>
    /// <exception cref="RefusedError">NOT_FOUND; ILLEGAL_STATE with the given text for oneself.</exception>
    public static async Task<User> OtherAsync(this Call call, ActorId id, string notOneself)
    {
        if (await call.Get<UserAccounts>().FindAsync(id) is not { } found || !call.MayBlock(found))
            throw NoSuchUser;
        call.RequireBorrowerIfKey(found.Type);
        return id == call.User ? throw new RefusedError(Codes.IllegalState, notOneself) : found;
    }

    /// <summary>Somebody whose profile the caller may change; by default the caller.</summary>
    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public static async Task<User> SelfOrAsync(this Call call, ActorId? id) =>
        await call.Get<UserAccounts>().FindAsync(id ?? call.User) is { } found
            && (found.Id == call.User || call.MayRead(found))
            ? found
            : throw NoSuchUser;

    /// <summary>Somebody else whose contact is to change, and the new one.</summary>
    public static async Task<(User User, Contact Contact)> NewContactAsync(this Call call, ActorId id, string contact)
    {
        var user = await call.OtherAsync(
            id, "You cannot change your own phone number or e-mail address. Ask another admin or an operator.");
        await call.RequireMayTakeAsync(user);
        // Payouts go to this number, and so do the codes that confirm cash.
        if (UserLifecycle.UsesPhone(user.Type))
            await call.RequireNoResetAsync();
        return (user, UserLifecycle.UsesPhone(user.Type)
            ? Input.NewPhone(contact, call.Node.CountryOf(user.Tenant))
            : Input.Email(contact));
    }

    /// <summary>In whose name somebody is invited: the caller's organization, or for an operator the one joined.
    /// </summary>
    public static TenantId InviterTo(this Call call, TenantId to) =>
        call.Tenant == MembershipRules.Node ? to : call.Tenant;

    /// <summary>Blocks or unblocks somebody else.</summary>
    public static async Task<User> StepAsync(this Call call, ActorId id, UserStep step, string reason)
    {
        await call.OtherAsync(id, "You cannot block or unblock yourself.");
        return await call.EndingSessionsAsync(
            await call.Get<UserAccounts>().StepAsync(id, step, Input.Words(reason), call.Command));
    }
}
