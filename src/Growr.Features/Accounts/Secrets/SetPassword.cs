namespace Growr.Features.Accounts;

/// <summary>
/// Sets a new password with the code of `getOTP` or `resetPassword`. All sessions end; sign in again with
/// `loginByEmail`, and with the second factor if there is one.
/// </summary>
[TakesSecret, Essential, UnderOwnName]
internal sealed record SetPassword(string Email, string Otp, string Password) : WayIn<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        // A code that was read out is typed in groups, and phones begin with a capital.
        var code = string.Concat(Otp.Where(char.IsLetterOrDigit)).ToLowerInvariant();
        var user = await call.EndingSessionsAsync(
            await call.Get<ForgottenSecrets>().ChooseAsync(Input.Email(Email), code, Password, call.Attempt));
        // The answer names nobody, so the gate cannot note it.
        await call.Get<AuditLog>().AppendAsync(user.Tenant, user.Id, "setPassword", null, AuditLog.Done);
        return true;
    }
}
