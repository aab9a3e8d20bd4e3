namespace Growr.Features.Accounts;

/// <summary>Ends this session.</summary>
[OwnAccount, Essential]
internal sealed record Logout : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        (await call.Get<Logins>().EndAsync(call.User, call.Caller.Session!, SessionEnd.SignedOut)).OrThrow();
        return true;
    }
}
