using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;

namespace Growr.Features.Accounts;

/// <summary>
/// Removes the authenticator and the recovery codes of a person who lost them. All sessions end, and the password alone
/// opens the account until a new authenticator is set up. Admins can do this for people of their organization,
/// operators for admins, investors and other operators.
/// </summary>
[Needs(Act.ManageUsers), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record ResetSecondFactor(ActorId UserId) : Command<User>
{
    protected override async Task<User> RunAsync(Call call)
    {
        // At a screen that was left open, nothing but the password would protect the account.
        var found = await call.OtherAsync(UserId, "You cannot reset your own authenticator here. Replace it with "
            + "`beginSecondFactor` and one of your codes or recovery codes.");
        await call.RequireMayTakeAsync(found);
        var user = await call.EndingSessionsAsync(
            await call.Get<SecondFactors>().TakeAwayAsync(UserId, call.Command, call.Caller));
        await call.TellAdminsAsync(Notice.AdminReset, user);
        return user;
    }
}
