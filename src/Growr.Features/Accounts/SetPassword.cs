using Growr.Host.Accounts;

namespace Growr.Host.UseCases.Accounts;

/// <summary>
/// Sets a new password with the code that `getOTP` sent. All sessions end; sign in again with `loginByEmail`, and with
/// the second factor if there is one.
/// </summary>
[TakesSecret]
internal sealed record SetPassword(string Email, string Otp, string Password) : WayIn<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        var user = await call.EndingSessionsAsync(
            await call.Accounts.ForgottenSecrets.ChooseAsync(Input.Email(Email), Otp, Password, call.Attempt));
        // The answer names nobody, so the gate cannot note it.
        await call.Accounts.Audit.AppendAsync(user.Tenant, user.Id, "setPassword", null, AuditLog.Done);
        return true;
    }
}
