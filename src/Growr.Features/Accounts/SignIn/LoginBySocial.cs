using Growr.Features.Accounts.Social;

namespace Growr.Features.Accounts;

/// <summary>
/// Finishes a sign-in that `beginSocialLogin` started, with what the provider sent back. Invited admins and investors
/// can register this way.
/// </summary>
[TakesSecret, Essential]
internal sealed record LoginBySocial(string LoginKey, string State, string Code, string? SecondFactor = null)
    : WayIn<SignedInView>
{
    protected override async Task<SignedInView> RunAsync(Call call) =>
        (await call.Get<SocialLogins>().EndAsync(
            LoginKey, State, Code, Input.Factor(SecondFactor, Codes.Unauthenticated), call.Attempt)).Shown();
}
