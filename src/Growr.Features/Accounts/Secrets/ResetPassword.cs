using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;

namespace Growr.Features.Accounts;

/// <summary>
/// Makes a code for `setPassword` for a person who forgot their password. Admins can do this for people of their
/// organization, operators for admins, investors and other operators. If this node sends no e-mail, you get the code
/// and hand it over within ten minutes. The authenticator is still needed. As after `changeContact`, an admin's account
/// counts as that of the admin who helped, until `confirmAdmin`. A code that is e-mailed lasts a day. Any code expires
/// at `confirmAdmin`, or when somebody who could have made it is blocked or removed.
/// </summary>
/// <param name="UserId">ID of the person's account.</param>
[Needs(Act.ManageUsers), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record ResetPassword(ActorId UserId) : Command<PasswordReset>
{
    protected override async Task<PasswordReset> RunAsync(Call call)
    {
        var user = await call.OtherAsync(
            UserId, "You cannot make a code for your own account. Ask another admin or an operator.");
        await call.RequireMayTakeAsync(user);
        if (UserLifecycle.UsesPhone(user.Type))
            throw new RefusedError(Codes.IllegalState, "This person has a PIN. Make a code for a new PIN instead.");
        var reset = (await call.Get<PasswordCodes>().MakeAsync(user, call.Command, call.Caller)).OrThrow();
        await call.TellAdminsAsync(Notice.AdminPasswordCode, user);
        return reset;
    }

    internal static bool IsBeyondAdmins(User user) => user.HasOperatorRights || !UserLifecycle.IsMember(user.Type);
}

/// <summary>A code for a new password was made.</summary>
/// <param name="ExpiresAt">When the code expires.</param>
/// <param name="Otp">The code, if this node cannot send it: hand it over yourself. Null otherwise.</param>
/// <param name="SentBy">How the code was sent; null if this node cannot send it.</param>
internal sealed record PasswordReset(DateTimeOffset ExpiresAt, string? Otp, Channel? SentBy)
{
    public override string ToString() => "code for a new password";
}
