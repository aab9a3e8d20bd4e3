using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>Asks for the second factor again before a step that a stolen session or password must not take.</summary>
internal static class StepUp
{
    /// <summary>An admin lacks an authenticator only in the session that a registration code has opened.</summary>
    /// <exception cref="RefusedError">VALIDATION without a code, OTP_INVALID for a wrong one.</exception>
    public static async Task ProveSecondFactorAsync(this Call call, string? secondFactor)
    {
        var factors = call.Get<SecondFactors>();
        if (!await factors.HasAsync(call.User))
            return;
        var code = Input.Factor(secondFactor, Codes.OtpInvalid) ?? throw RefusedError.Invalid(
            "secondFactor", "A code of your authenticator, or a recovery code, is needed too.");
        (await factors.ProveAsync(call.User, code)).OrThrow();
    }

    /// <exception cref="RefusedError">As <see cref="SettledFactorFaultAsync"/> says, or as above.</exception>
    public static async Task ProveSettledFactorAsync(this Call call, string? secondFactor)
    {
        if (await call.SettledFactorFaultAsync() is { } fault)
            throw new RefusedError(fault);
        await call.ProveSecondFactorAsync(secondFactor);
    }

    /// <summary>
    /// For investors, who can sign in without an authenticator. A thief with the password could set up the first one,
    /// so it counts only after a day, in which the owner is told.
    /// </summary>
    public static async Task<Refusal?> SettledFactorFaultAsync(this Call call)
    {
        var factors = call.Get<SecondFactors>();
        return !await factors.HasAsync(call.User)
            || await factors.IsNewerThanAsync(call.User, call.Now - PayoutHold.Length)
            ? new Refusal(Codes.Forbidden, "A new account for repayments needs an authenticator that is at "
                + "least a day old. Set one up in your account, and ask again a day later.")
            : null;
    }
}
