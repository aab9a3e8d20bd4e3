using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Credentials;
using Growr.Features.Loans;

namespace Growr.Features.OpenId;

/// <summary>
/// Asks your own wallet (OpenID4VP) for what a loan of a project needs. Returns a link for the wallet, which can answer
/// once, within ten minutes.
/// </summary>
[Needs(Act.ApplyForLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record AskWallet(ProjectKey ProjectKey, LoanWish Loan) : Command<WalletLink>
{
    protected override async Task<WalletLink> RunAsync(Call call)
    {
        var wallets = call.Get<OpenIdDesks>().Real(call.Tenant).Wallets;
        if (call.Scope != Scope.Self)
            throw new RefusedError(Codes.Forbidden, "Only borrowers can ask a wallet, and only their own.");
        var project = await call.OpenProjectAsync(ProjectKey);
        using var names = await call.Get<Borrowers>().NamesAsync(await call.Get<Borrowers>().OwnAsync(call));
        await call.Get<CreditHistories>()
            .UpdateForAsync(call.OwnRecordId(), Presenting.CriteriaOf(project.Offer.EligibilityCriteria));
        var today = await call.TodayAsync();
        var planned = PlannedLoan.Dated(
            PlannedLoan.Nearest(project.Offer, Loan.Amount, Loan.Duration), call.Organization, Loan.FirstDueOn,
            Loan.DueDay, today);
        return await wallets.AskAsync(new WalletOrder(
            call.Tenant, call.Command, call.User, call.NewId("wallet request"), ProjectKey,
            project.Offer.EligibilityCriteria, names.In(ProjectKey),
            PlannedLoan.FactsOf(planned, Loan.Amount, Loan.Duration, today), planned));
    }
}
