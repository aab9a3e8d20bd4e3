using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Payments;

/// <summary>
/// Under STRICT, the code of the person who gets cash replaces a second admin. But an admin who has invited or reset
/// that person can read the code too, so somebody else must hand over the next cash.
/// </summary>
internal static class CashPayee
{
    /// <summary>Checks the caller who confirms a payment. Admins are checked as second persons anyway.</summary>
    /// <returns>The account that this confirmation proves to be its owner's; null if it proves nothing.</returns>
    /// <exception cref="RefusedError">FORBIDDEN.</exception>
    public static async Task<AdminAccount?> CheckAsync(Call call, PaymentView payment, LoanView loan)
    {
        if (call.Organization.ApprovalPolicy == ApprovalPolicy.Sole
            || payment is not { Status: PaymentStatus.Pending, Facts: { Rail: PaymentRail.Cash } facts }
            || facts.Direction == PaymentDirection.Repayment
            || await call.Get<Guarantors>().PersonAsync(loan, facts.Guarantee) is not { } person)
            return null;
        var accounts = call.Get<AdminAccounts>();
        var orderer = (await accounts.FindAsync(facts.Author())).During(ActTime.At(payment.AddedAt));
        var payee = await accounts.FindBorrowerAsync(person.Id) ?? await EarlierAccountAsync(call, person, orderer);
        if (call.May(Act.MoveLoans) || payee.IsApartFrom(orderer))
            return payee;
        return call.User != person.Id && (await accounts.FindAsync(call.User)).IsApartFrom(orderer)
            ? payee
            : throw new RefusedError(Codes.Forbidden, "The admin who ordered this cash has also set up the member's "
                + "account. Another admin, or an agent whom that admin did not set up, must confirm it with the code.");
    }

    /// <summary>Release 1.x did not note who invited a borrower, so it may have been the orderer.</summary>
    private static async Task<AdminAccount> EarlierAccountAsync(Call call, User person, AdminAccount orderer)
    {
        var account = new AdminAccount(person.Id, []);
        var loans = await call.Get<LoanLookup>().LoansOfAsync(call.Tenant, person.Id);
        return loans.Any(loan => loan.StartDate is not null) ? account : account.OpenedBy(orderer);
    }
}
