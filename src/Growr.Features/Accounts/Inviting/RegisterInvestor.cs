using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>Registers an invited investor. Contracts name a company that is given in `profile`.</summary>
[TakesSecret]
internal sealed record RegisterInvestor(string Email, string Otp, string Password, InvestorProfile? Profile = null)
    : WayIn<SignedInView>
{
    protected override Task<SignedInView> RunAsync(Call call)
    {
        var email = Input.Email(Email);
        Profile?.Checked("profile");
        return call.RegisterAsync(UserType.Investor, email, Input.Code(Otp), Password, Profile);
    }
}
