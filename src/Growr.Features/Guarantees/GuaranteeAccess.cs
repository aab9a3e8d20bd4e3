using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>The guarantees that a caller may see: their own as a guarantor, and those of the loans they reach.
/// </summary>
internal static class GuaranteeAccess
{
    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public static async Task<GivenGuarantee> GuaranteeAsync(this Call call, LoanKey key, int number)
    {
        var guarantors = call.Get<Guarantors>();
        if (await call.FindAnyLoanAsync(key) is not { } loan)
            throw new RefusedError(Guaranteeing.NotFound);
        var given = new GivenGuarantee(loan, await guarantors.OfAsync(loan, number));
        return call.IsGuarantorOf(given) || await call.FindLoanAsync(key) is not null
            ? given
            : throw new RefusedError(Guaranteeing.NotFound);
    }

    /// <exception cref="RefusedError">FORBIDDEN for staff and for the borrower; NOT_FOUND.</exception>
    public static async Task<GivenGuarantee> OwnGuaranteeAsync(this Call call, LoanKey key, int number) =>
        await call.GuaranteeAsync(key, number) is var given && call.IsGuarantorOf(given)
            ? given
            : throw new RefusedError(Codes.Forbidden, "Only the guarantor can do this.");

    public static RowQuery Waiting(LoanWaits what) =>
        new RowQuery().Where("waits", ">=", what).Where($"waits & {(int)what}", ">", 0);

    public static bool IsGuarantorOf(this Call call, GivenGuarantee given) =>
        call.Get<Guarantors>().IdOf(call.Tenant, given.Guarantee) == call.User;

    /// <summary>Whoever resets a PIN could use it, so its owner has a day to notice.</summary>
    public static async Task<User> ProveGuarantorAsync(this Call call, string pin)
    {
        var person = (await call.Get<UserAccounts>().FindAsync(call.User))!;
        (await call.Get<Logins>().ProveAsync(call.User, Input.Pin(pin))).OrThrow();
        return ResetHold.RefusalOf(person.PinResetAt, call.Now) is { } held ? throw new RefusedError(held) : person;
    }

    /// <summary>Carries a command out, and shows its guarantee.</summary>
    public static async Task<GuaranteeShown> ChangeAsync(this Call call, IGuaranteeCommand command, int number)
    {
        var loan = await call.ChangeAsync(command);
        return await GuaranteeShown.OfAsync(call, new(loan, await call.Get<Guarantors>().OfAsync(loan, number)));
    }
}
