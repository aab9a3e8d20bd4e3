using Growr.Actors.Tenancy;
using Growr.Features.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>Registers an invited investor. Contracts name the legal identity given in `profile`.</summary>
[TakesSecret]
internal sealed record RegisterInvestor(string Email, string Otp, string Password, InvestorProfile? Profile = null)
    : WayIn<SignedInView>
{
    protected override Task<SignedInView> RunAsync(Call call)
    {
        var email = Input.Email(Email);
        if (Profile is not null)
            Check(Profile);
        return call.RegisterAsync(UserType.Investor, email, Input.Code(Otp), Password, Profile);
    }

    private static void Check(InvestorProfile profile)
    {
        string[] texts = [profile.LegalName, profile.RegistrationNumber ?? "-"];
        if (texts.Any(text => string.IsNullOrWhiteSpace(text) || text.Length > InvestorProfile.LengthMax))
            throw RefusedError.Invalid("profile",
                $"The legal name and the registration number need 1 to {InvestorProfile.LengthMax} characters each.");
        Input.Plain(profile.RegistrationNumber, "profile.registrationNumber");
        OrganizationTexts.Check("profile", null, profile.LegalName, profile.Country, null, null);
    }
}
