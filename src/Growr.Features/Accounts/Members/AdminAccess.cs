using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;

namespace Growr.Features.Accounts;

/// <summary>What use cases share about the accounts of admins.</summary>
internal static class AdminAccess
{
    /// <summary>The caller as an admin; null for operators and agents.</summary>
    public static ActorId? AsAdmin(this Call call) => call.Caller.Role == Role.OriginatorAdmin ? call.User : null;

    /// <summary>For a new password, a new address or a removed authenticator, which help to take an account over.
    /// </summary>
    /// <exception cref="RefusedError">FORBIDDEN.</exception>
    public static async Task RequireMayTakeAsync(this Call call, User user)
    {
        // An admin who could move or reset an operator's account would get the whole node.
        if (user.HasOperatorRights && call.Caller.Role != Role.NodeOperator)
            throw new RefusedError(Codes.Forbidden, "This account also operates the node. Ask another operator, or "
                + "run growr operator recover on the node's machine.");
        // The admin who has set up the node also calls as an operator, and could then sign for its investors.
        if (ResetPassword.IsBeyondAdmins(user)
            && await call.Get<UserAccounts>().FindAsync(call.User) is { Type: UserType.OriginatorAdmin })
            throw new RefusedError(Codes.Forbidden, "Only an operator who is not an admin can do this.");
        if (!UserLifecycle.IsMember(user.Type) && await call.Get<Operators>().MayBeAdminsAsync(call.User))
            throw new RefusedError(Codes.Forbidden, "The admin who set up this node may be behind your account. Run "
                + "growr operator recover on the node's machine to register a separate operator.");
    }

    /// <summary>Call it before an admin or investor approves, signs or changes where money or data goes.</summary>
    /// <param name="call">A repeat passes.</param>
    /// <exception cref="RefusedError">FORBIDDEN; see <see cref="ResetHold"/>.</exception>
    public static async Task RequireNoResetAsync(this Call call)
    {
        if (await call.ResetHoldAsync() is { } refusal)
            throw new RefusedError(refusal);
    }

    /// <summary>The same for work that goes on without the caller's approval.</summary>
    /// <returns>Null if the caller need not wait.</returns>
    public static async Task<Refusal?> ResetHoldAsync(this Call call) =>
        call.Receipt is not null
            ? null
            : ResetHold.RefusalOf((await call.Get<UserAccounts>().FindAsync(call.User))?.Reset?.At, call.Now);

    /// <summary>An account that waits after a reset could otherwise act or read through one that it invites.</summary>
    /// <exception cref="RefusedError">FORBIDDEN.</exception>
    public static Task RequireMayInviteAsync(this Call call, UserType type) =>
        type is UserType.OriginatorAdmin or UserType.Auditor
            ? call.RequireNoResetAsync()
            : Task.CompletedTask;

    /// <summary>Tells all admins of an organization what has happened to an account, if it is an admin's.</summary>
    public static Task TellAdminsAsync(this Call call, Notice notice, User about) =>
        about.Type == UserType.OriginatorAdmin
            ? call.Get<Outbox>().TellAsync(notice, null, about.Tenant, call.Command)
            : Task.CompletedTask;
}
