using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>
/// Corrects the phone number of an agent or borrower who has not registered yet, and invites the person by the new one.
/// The old code stops working. The member number and imported loans stay. Only admins can do this.
/// </summary>
/// <param name="UserId">ID of the person's account.</param>
/// <param name="Phone">The right number: with + and the country code, or as it is dialled in the organization's
/// country.</param>
[Needs(Act.ManageUsers), ForKeys(ApiRight.ManageMembers), OnRepeat(Repeat.RunAgain)]
internal sealed record CorrectInvitation(ActorId UserId, string Phone) : Command<Invited>
{
    protected override async Task<Invited> RunAsync(Call call)
    {
        if (await call.Get<UserAccounts>().FindAsync(UserId) is not { } found || !call.MayBlock(found))
            throw MemberAccess.NoSuchUser;
        await call.RequireKeysInvitationAsync(found);
        if (!UserLifecycle.UsesPhone(found.Type))
            throw RefusedError.Invalid("userId", "This person is invited by e-mail address. Withdraw the invitation, "
                + "and invite the right address.");
        // Whoever has reset the account of a key's owner does not have the key.
        if (call.Caller.Key is null)
            await call.RequireNoResetAsync();
        var typed = Input.NewPhone(Phone, call.Node.CountryOf(found.Tenant));
        var phone = (await call.Get<UserAccounts>().KnownAsync(typed.Value))!;
        var corrected = (await call.Get<Members>().CorrectPhoneAsync(found, phone, call)).OrThrow();
        return (await call.Get<Invitations>().ResendAsync(corrected, call.Tenant, call.Command, call.User)).OrThrow();
    }
}
