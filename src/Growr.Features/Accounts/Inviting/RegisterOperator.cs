using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>
/// Registers a node operator: the first one with the setup code that `growr run` prints, others with the code of their
/// invitation. An operator who is locked out uses the code of `growr operator recover`.
/// </summary>
[TakesSecret, Undated]
internal sealed record RegisterOperator(
    string SetupCode, string Name, string Email, string Password, string? Locale = null) : WayIn<SignedInView>
{
    protected override async Task<SignedInView> RunAsync(Call call)
    {
        var (name, email, operators) = (NewMember.Checked(Name), Input.Email(Email), call.Get<Operators>());
        var locale = NewMember.CheckedLocale(Locale ?? NewMember.LocaleDefault);
        if (call.Get<SetupCode>().IsRight(SetupCode))
            return await call.EnterAsync(
                (await operators.RegisterFirstAsync(name, email, Password, locale, call.Attempt)).OrThrow());
        return await operators.RecoverAsync(SetupCode, name, email, Password, locale, call.Attempt) is { } recovered
            ? await call.EnterAsync(await call.EndingSessionsAsync(recovered))
            : await call.RegisterAsync(UserType.NodeOperator, email, SetupCode, Password);
    }
}
