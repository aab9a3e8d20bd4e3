using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Host.UseCases.Funding;
using Growr.Host.UseCases.Loans;

namespace Growr.Host.UseCases.Credentials;

/// <summary>
/// Destroys your record with its key and all credentials, in every copy. Refused while you have an open loan or are
/// owed money, and after a loan was written off.
/// </summary>
[Needs(Act.ReadCreditRecord)]
internal sealed record EraseRecord : Command<bool>
{
    protected override Task<bool> RunAsync(Call call) =>
        call.Lending.Applicants.RunAsync([call.User.Value], () => EraseAsync(call));

    private static async Task<bool> EraseAsync(Call call)
    {
        var loans = await call.Lending.LoansOfAsync(call.Tenant, call.User);
        if (loans.Any(LendingDesk.IsOpen))
            throw new RefusedError(Codes.IllegalState, "You have an open loan. Pay it back or cancel it first.");
        // Or the borrower would borrow again as somebody of whom nothing is known.
        if (loans.Any(loan => loan.Status == LoanStatus.WrittenOff))
            throw new RefusedError(Codes.IllegalState, "A loan of yours was written off, so your record can only be "
                + "erased together with your account (`eraseUser`).");
        if (await call.Lending.IsAnyUnsettledAsync(loans))
            throw new RefusedError(Codes.IllegalState, "The organization still owes you credit, cash-back or a "
                + "deposit, and needs your record to pay it. Ask the office for the money first.");
        var record = call.OwnRecordId();
        // A repeat that comes late finds the next record, which keeps what it has.
        if (await call.Node.Wallets.Find(record) is { IsErased: false } next && next.Moves.Contains(call.Command))
            return true;
        call.Desks.OpenId.ForgetPerson(call.Tenant, call.User);
        await call.Desks.Histories.EndAsync(record, call.Command, call.User);
        (await call.Node.WalletMoves.EraseAsync(record, call.Command, call.User)).OrThrow();
        await call.Accounts.Identities.ForgetAsync(call.User);
        await call.Lending.ForgetNamesAsync(call.Tenant, call.User);
        return true;
    }
}
