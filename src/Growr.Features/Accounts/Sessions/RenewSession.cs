namespace Growr.Features.Accounts;

/// <summary>
/// Exchanges a refresh token for new tokens. Each one works once; if it is used again with another `commandId`, the
/// session ends.
/// </summary>
[Named("refreshToken"), Essential, UnderOwnName]
internal sealed record RenewSession(string RefreshToken) : WayIn<SignedInView>
{
    protected override async Task<SignedInView> RunAsync(Call call) =>
        (await call.Get<Logins>().RefreshAsync(RefreshToken, call.Command, call.Caller.Site)).Shown();
}
