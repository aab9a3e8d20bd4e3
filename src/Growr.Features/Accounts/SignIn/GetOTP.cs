namespace Growr.Features.Accounts;

/// <summary>
/// Sends a new code: to people who were invited, so that they can register, and to people who forgot their password,
/// for `setPassword`. Earlier codes stop working. At most three a day. The answer is the same whether or not there is
/// such an account.
/// </summary>
[TakesSecret, Essential, UnderOwnName]
internal sealed record GetOTP(string? Phone = null, string? Email = null) : WayIn<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        Input.Either(Phone, Email);
        var contact = Phone is null ? Input.Email(Email) : await call.PhoneAsync(Phone);
        if (await call.Get<Invitations>().AskAsync(contact, call.Attempt) is { } refusal)
            throw new RefusedError(refusal);
        return true;
    }
}
