using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>Registers an invited admin (with `email` and `password`) or agent (with `phone` and `pin`).</summary>
[TakesSecret, UnderOwnName]
internal sealed record RegisterOriginator(
    string Otp, string? Email = null, string? Phone = null, string? Password = null, string? Pin = null)
    : WayIn<SignedInView>
{
    protected override async Task<SignedInView> RunAsync(Call call)
    {
        var (type, contact, secret) = Phone is null
            ? (UserType.OriginatorAdmin, Input.Email(Input.Required(Email), "email"), Input.Required(Password))
            : (UserType.OriginatorAgent, await call.PhoneAsync(Phone), Input.NewPin(Input.Required(Pin)));
        return await call.RegisterAsync(type, contact, Input.Code(Otp), secret);
    }
}
