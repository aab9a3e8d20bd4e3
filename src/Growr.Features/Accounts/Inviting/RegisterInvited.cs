using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>
/// Registers a borrower, agent, admin, auditor, investor or operator as whatever they were invited for. For clients
/// that know only what the person types.
/// </summary>
/// <param name="Contact">The phone number or e-mail address that was invited.</param>
/// <param name="Otp">The code of the invitation.</param>
/// <param name="Secret">A new PIN for a phone number, a new password for an e-mail address.</param>
[TakesSecret, UnderOwnName]
internal sealed record RegisterInvited(string Contact, string Otp, string Secret) : WayIn<SignedInView>
{
    protected override async Task<SignedInView> RunAsync(Call call)
    {
        var isEmail = Contact.Contains('@', StringComparison.Ordinal);
        var user = (await call.Get<UserAccounts>().RegisterAsync(
            isEmail ? Input.Email(Contact) : await call.PhoneAsync(Contact),
            isEmail
                ? [UserType.OriginatorAdmin, UserType.Auditor, UserType.Investor, UserType.NodeOperator]
                : [UserType.Borrower, UserType.OriginatorAgent],
            Input.Code(Otp), isEmail ? Secret : Input.NewPin(Secret), call.Attempt)).OrThrow();
        if (user.Type == UserType.Borrower)
            await call.Get<Borrowers>().BeginAsync(user);
        return await call.EnterAsync(user);
    }
}
