using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Credentials;
using Growr.Features.Funding;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.MemberFiles;
using Growr.Features.OpenId;
using Growr.Features.Payments;

namespace Growr.Features.Erasures;

/// <summary>
/// Destroys your record with its key and all credentials, in every copy. Refused while you have an open loan or are
/// owed money, after a loan was written off, and for up to 30 days while a repayment can bounce.
/// </summary>
[Needs(Act.ReadCreditRecord), Essential, OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record EraseRecord : Command<bool>
{
    protected override Task<bool> RunAsync(Call call) =>
        call.Get<ApplicantLocks>().RunAsync([call.User.Value], () => EraseAsync(call));

    private static async Task<bool> EraseAsync(Call call)
    {
        var loans = await call.Get<LoanLookup>().LoansOfAsync(call.Tenant, call.User);
        if (loans.Any(LoanLookup.IsOpen))
            throw new RefusedError(Codes.IllegalState, "You have an open loan. Pay it back or cancel it first.");
        // Or the borrower would borrow again as somebody of whom nothing is known.
        if (loans.Any(loan => loan.Status == LoanStatus.WrittenOff))
            throw new RefusedError(Codes.IllegalState, "A loan of yours was written off, so your record can only be "
                + "erased together with your account (`eraseUser`).");
        if (await call.Get<FundedLoans>().IsAnyUnsettledAsync(loans))
            throw new RefusedError(Codes.IllegalState, "The organization still owes you credit, cash-back or a "
                + "deposit, and needs your record to pay it. Ask the office for the money first.");
        if (await call.Get<RecentRepayments>().CanBounceAsync(loans))
            throw new RefusedError(Codes.IllegalState, "A repayment of the last 30 days could still bounce, so "
                + "nothing is erased yet. Ask again later, or ask the office to erase your account.");
        if (await call.Get<Guarantors>().IsAnyOpenAsync(call.Tenant, call.User))
            throw GuaranteeGuard.IsOpen;
        GuaranteeGuard.RequireHandedBack(loans);
        var record = call.OwnRecordId();
        // A repeat that comes late finds the next record, which keeps what it has.
        if (await call.Node.Wallets.Find(record) is { IsErased: false } next && next.Moves.Contains(call.Command))
            return true;
        await call.Get<RetainedFiles>().RetainLoansAsync(call.User);
        call.Get<OpenIdDesks>().ForgetPerson(call.Tenant, call.User);
        await call.Get<CreditHistories>().EndAsync(record, call.Command, call.User);
        (await call.Node.WalletMoves.EraseAsync(record, call.Command, call.User)).OrThrow();
        await call.Get<Identities>().ForgetAsync(call.User);
        await call.Get<LoanLookup>().ForgetNamesAsync(call.Tenant, call.User);
        return true;
    }
}
