namespace Growr.Features.Accounts;

/// <summary>
/// Signs in with an e-mail address and a password. With an authenticator, send one of its codes or a recovery code as
/// `secondFactor`.
/// </summary>
[TakesSecret, Essential, UnderOwnName]
internal sealed record LoginByEmail(string Email, string Password, string? SecondFactor = null) : WayIn<SignedInView>
{
    protected override async Task<SignedInView> RunAsync(Call call) =>
        (await call.Get<Logins>().SignInAsync(
            Input.Email(Email), Password, Input.Factor(SecondFactor, Codes.Unauthenticated), call.Attempt)).Shown();
}
