namespace Growr.Features.Accounts;

/// <summary>
/// Makes a secret for an authenticator app. To replace an authenticator, send one of its codes or a recovery code.
/// </summary>
[OwnAccount, Essential, OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record BeginSecondFactor(string? SecondFactor = null) : Command<Authenticator>
{
    protected override async Task<Authenticator> RunAsync(Call call) =>
        (await call.Get<SecondFactors>().BeginAsync(
            call.User, Input.Factor(SecondFactor, Codes.OtpInvalid), call.Command)).OrThrow();

    protected override async Task<Authenticator> RepeatAsync(Call call) =>
        await call.Get<SecondFactors>().PendingAsync(call.User, call.Command)
        ?? throw new RefusedError(RepeatedCommand.AlreadyDone);
}
