namespace Growr.Features.Accounts;

/// <summary>
/// Sets a new password with the code that `getOTP` sent. All sessions end; sign in again with `loginByEmail`, and with
/// the second factor if there is one.
/// </summary>
[TakesSecret, Essential]
internal sealed record SetPassword(string Email, string Otp, string Password) : WayIn<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        var user = await call.EndingSessionsAsync(
            await call.Get<ForgottenSecrets>().ChooseAsync(Input.Email(Email), Otp, Password, call.Attempt));
        // The answer names nobody, so the gate cannot note it.
        await call.Get<AuditLog>().AppendAsync(user.Tenant, user.Id, "setPassword", null, AuditLog.Done);
        return true;
    }
}
