using System.Text.Json.Serialization;

namespace Growr.Features.Accounts;

/// <summary>
/// Signs in with a phone number and a PIN. If this node sends text messages, the first call sends a code to the phone:
/// call again with that code as `otp`.
/// </summary>
/// <param name="Phone">Phone number with + and the country code, such as +254 712 123456, or a card number, which
/// needs no code.</param>
/// <param name="Pin">The PIN, 4 to 6 digits.</param>
/// <param name="Otp">The one-time code that was sent.</param>
/// <param name="OrganizationId">Where to sign in; by default the oldest account that the PIN fits.</param>
/// <param name="OffersChoice">If true, a PIN that fits in several organizations gets CONFLICT, with one reason
/// "ID: name" for each. Call again with one of them as `organizationId`.</param>
[TakesSecret, Essential, UnderOwnName]
internal sealed record LoginByPhone(
    string Phone, string Pin, string? Otp = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] TenantId? OrganizationId = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] bool? OffersChoice = null)
    : WayIn<SignedInView>
{
    protected override async Task<SignedInView> RunAsync(Call call)
    {
        return (await call.Get<Logins>().SignInAsync(
            await call.PhoneAsync(Phone), Input.Pin(Pin), Otp is null ? null : Input.Code(Otp), call.Attempt,
            OrganizationId, OffersChoice == true ? Choice : null)).Shown();

        Refusal Choice(IEnumerable<TenantId> organizations) =>
            new Refusal(Codes.Conflict, "This PIN opens more than one account. Choose the lender, and enter it again.")
                .Because(organizations.Select(id =>
                    new RefusalReason(id.Value, $"{call.Node.FindOrganization(id)?.Label}")));
    }
}
