namespace Growr.Features.Accounts;

/// <summary>Ends this session.</summary>
[OwnAccount, Essential, WithoutReceipt, OpenAfterMove]
internal sealed record Logout : Command<bool>
{
    // The session is not among the arguments. With a receipt, a reused ID would leave a later session open.
    protected override async Task<bool> RunAsync(Call call)
    {
        (await call.Get<Logins>().EndAsync(call.User, call.Caller.Session!, SessionEnd.SignedOut)).OrThrow();
        return true;
    }
}
