namespace Growr.Host.UseCases.Accounts;

/// <summary>
/// Signs in with a phone number and a PIN. If this node sends text messages, the first call sends a code to the phone:
/// call again with that code as `otp`.
/// </summary>
[TakesSecret]
internal sealed record LoginByPhone(string Phone, string Pin, string? Otp = null) : WayIn<SignedInView>
{
    protected override async Task<SignedInView> RunAsync(Call call) =>
        (await call.Accounts.Logins.SignInAsync(
            await call.PhoneAsync(Phone), Input.Pin(Pin), Otp is null ? null : Input.Code(Otp), call.Attempt)).Shown();
}
