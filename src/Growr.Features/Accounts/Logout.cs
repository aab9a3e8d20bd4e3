using Growr.Host.Accounts;

namespace Growr.Host.UseCases.Accounts;

/// <summary>Ends this session.</summary>
[OwnAccount]
internal sealed record Logout : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        (await call.Accounts.Logins.EndAsync(call.User, call.Caller.Session!, SessionEnd.SignedOut)).OrThrow();
        return true;
    }
}
