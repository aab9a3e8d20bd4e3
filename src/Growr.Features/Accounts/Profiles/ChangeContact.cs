using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;

namespace Growr.Features.Accounts;

/// <summary>
/// Changes a person's phone number or e-mail address, with the code that `requestContactChange` sent there. All
/// sessions end. A person who signed in with an account at another provider must set a password with `getOTP`. For a
/// day, loans are not paid out to addresses on a network, nor by phone when somebody else applies for the borrower.
/// </summary>
/// <param name="UserId">ID of the person's account.</param>
/// <param name="Contact">The new phone number of an agent or borrower, or the new e-mail address of anybody
/// else.</param>
/// <param name="Otp">The one-time code that was sent.</param>
[Needs(Act.ManageUsers), OnRepeat(Repeat.RunAgain)]
internal sealed record ChangeContact(ActorId UserId, string Contact, string Otp) : Command<User>
{
    protected override async Task<User> RunAsync(Call call)
    {
        var (found, contact) = await call.NewContactAsync(UserId, Contact);
        var user = await call.EndingSessionsAsync(await call.Get<ContactChanges>().ChangeAsync(
            found, contact, Input.Code(Otp), call.Command, call.Caller));
        await call.TellAdminsAsync(Notice.AdminMoved, user);
        return user;
    }
}
