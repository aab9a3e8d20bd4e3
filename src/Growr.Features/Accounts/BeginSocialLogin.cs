using Growr.Host.Accounts.Social;

namespace Growr.Host.UseCases.Accounts;

/// <summary>
/// Starts a sign-in with an account at another provider. Open `url` in the person's browser, then finish with
/// `loginBySocial` within ten minutes. Each call starts a new sign-in.
/// </summary>
internal sealed record BeginSocialLogin(string Provider, string RedirectUri) : WayIn<SocialStart>
{
    protected override async Task<SocialStart> RunAsync(Call call) =>
        (await call.Accounts.Social.BeginAsync(Provider, RedirectUri)).OrThrow();
}
