using Growr.Host.Accounts;

namespace Growr.Host.UseCases.Accounts;

/// <summary>Ends one of your sessions. Its tokens stop working.</summary>
[OwnAccount]
internal sealed record RevokeSession(string Id) : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        (await call.Accounts.Logins.EndAsync(call.User, Input.Id(Id), SessionEnd.Revoked)).OrThrow();
        return true;
    }
}
