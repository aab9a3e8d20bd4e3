namespace Growr.Features.Accounts;

/// <summary>Ends one of your sessions. Its tokens stop working.</summary>
[OwnAccount, Essential, OnRepeat(Repeat.KeptAnswer)]
internal sealed record RevokeSession(string Id) : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        (await call.Get<Logins>().EndAsync(call.User, Input.Id(Id), SessionEnd.Revoked)).OrThrow();
        return true;
    }
}
