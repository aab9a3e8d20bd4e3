namespace Growr.Features.Accounts;

/// <summary>
/// Signs in with a phone number and a PIN. If this node sends text messages, the first call sends a code to the phone:
/// call again with that code as `otp`.
/// </summary>
[TakesSecret, Essential]
internal sealed record LoginByPhone(string Phone, string Pin, string? Otp = null) : WayIn<SignedInView>
{
    protected override async Task<SignedInView> RunAsync(Call call) =>
        (await call.Get<Logins>().SignInAsync(
            await call.PhoneAsync(Phone), Input.Pin(Pin), Otp is null ? null : Input.Code(Otp), call.Attempt)).Shown();
}
