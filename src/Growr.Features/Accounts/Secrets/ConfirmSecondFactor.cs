using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;

namespace Growr.Features.Accounts;

/// <summary>
/// Turns on an authenticator with its first code. From then on signing in needs one of its codes. All sessions end, and
/// a new one begins. If the answer with the recovery codes is lost, sign in with a code and set up the authenticator
/// again.
/// </summary>
[OwnAccount, Essential, OnRepeat(Repeat.AlreadyDone)]
internal sealed record ConfirmSecondFactor(string Code) : Command<SecondFactorView>
{
    protected override async Task<SecondFactorView> RunAsync(Call call)
    {
        var codes = await call.EndingSessionsAsync(
            await call.Get<SecondFactors>().ConfirmAsync(call.User, Input.Factor(Code, Codes.OtpInvalid)!));
        if (call.Caller.Role == Role.Investor)
            await call.Get<Outbox>().TellAsync(Notice.AuthenticatorSet, call.User, call.Tenant, call.Command);
        var session = await call.Get<Logins>().BeginAsync(call.User, Proof.SecondFactor, call.Attempt);
        return new SecondFactorView([.. codes], session.Shown());
    }
}
