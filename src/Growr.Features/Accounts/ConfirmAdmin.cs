using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>
/// Confirms that an admin's account belongs to the person it names, after another admin has invited, moved or reset it.
/// Speak to that person first: from then on the two can send payouts together. Operators can do this, and admins for
/// whom the account is a second person already.
/// </summary>
/// <param name="UserId">ID of the admin's account.</param>
[Needs(Act.ManageUsers)]
internal sealed record ConfirmAdmin(ActorId UserId) : Command<User>
{
    protected override async Task<User> RunAsync(Call call)
    {
        await call.OtherAsync(UserId, "You cannot confirm your own account. Ask another admin or an operator.");
        return (await call.Get<AdminAccounts>().ConfirmAsync(UserId, call.AsAdmin(), call.Command)).OrThrow();
    }
}
