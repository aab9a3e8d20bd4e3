namespace Growr.Features.Accounts;

/// <summary>
/// Sets a new PIN for a borrower or agent who forgot theirs, with the code that `resetPIN` sent. All other sessions
/// end.
/// </summary>
[TakesSecret, Essential, UnderOwnName]
internal sealed record SetPIN(string Phone, string Otp, string Pin) : WayIn<SignedInView>
{
    protected override async Task<SignedInView> RunAsync(Call call)
    {
        var chosen = await call.Get<ForgottenSecrets>().ChooseAsync(
            await call.PhoneAsync(Phone), Input.Code(Otp), Input.NewPin(Pin), call.Attempt);
        return await call.EnterAsync(await call.EndingSessionsAsync(chosen));
    }
}
