using Growr.Actors.Common;

namespace Growr.Host.UseCases.Accounts;

/// <summary>
/// Finishes a sign-in that `beginSocialLogin` started, with what the provider sent back. Invited admins and investors
/// can register this way.
/// </summary>
[TakesSecret]
internal sealed record LoginBySocial(string LoginKey, string State, string Code, string? SecondFactor = null)
    : WayIn<SignedInView>
{
    protected override async Task<SignedInView> RunAsync(Call call) =>
        (await call.Accounts.Social.EndAsync(
            LoginKey, State, Code, Input.Factor(SecondFactor, Codes.Unauthenticated), call.Attempt)).Shown();
}
