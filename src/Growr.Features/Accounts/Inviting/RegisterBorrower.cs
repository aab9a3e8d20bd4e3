using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>Registers an invited borrower and starts their credit record.</summary>
[TakesSecret, UnderOwnName]
internal sealed record RegisterBorrower(string Phone, string Otp, string Pin) : WayIn<SignedInView>
{
    protected override async Task<SignedInView> RunAsync(Call call)
    {
        var registered = await call.Get<UserAccounts>().RegisterAsync(
            await call.PhoneAsync(Phone), [UserType.Borrower], Input.Code(Otp), Input.NewPin(Pin), call.Attempt);
        var user = await call.Get<Borrowers>().BeginAsync(registered.OrThrow());
        var signedIn = await call.EnterAsync(user);
        return signedIn with { User = signedIn.User with { Did = user.Did } };
    }
}
