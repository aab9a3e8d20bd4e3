using System.Collections.Immutable;
using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>
/// Sets a new password with the code of `getOTP` or `resetPassword`. All sessions end; sign in again with
/// `loginByEmail`, and with the second factor if there is one. It also registers an invited investor, such as one
/// whose lender has moved here.
/// </summary>
/// <param name="Email">E-mail address of the account.</param>
/// <param name="Otp">The one-time code.</param>
/// <param name="Password">A new password of at least 12 characters.</param>
/// <param name="KeptKeys">The IDs of your API keys that stay; all others are revoked. It is needed if you have one.
/// </param>
[TakesSecret, Essential, UnderOwnName]
internal sealed record SetPassword(string Email, string Otp, string Password, ImmutableArray<ActorId>? KeptKeys = null)
    : WayIn<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        // A code that was read out is typed in groups, and phones begin with a capital.
        var code = string.Concat(Otp.Where(char.IsLetterOrDigit)).ToLowerInvariant();
        var email = Input.Email(Email);
        // Only an invitation has a short code, whose wrong tries are counted.
        var user = OneTimeCodes.Read(code) is { } invitation
            ? (await call.Get<UserAccounts>()
                .RegisterAsync(email, [UserType.Investor], invitation, Password, call.Attempt)).OrThrow()
            : await call.EndingSessionsAsync(
                await call.Get<ForgottenSecrets>().ChooseAsync(email, code, Password, call.Attempt, KeptKeys));
        // The answer names nobody, so the gate cannot note it.
        await call.Get<AuditLog>().AppendAsync(user.Tenant, user.Id, "setPassword", null, AuditLog.Done);
        return true;
    }
}
