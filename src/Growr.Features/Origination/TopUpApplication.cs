using Growr.Actors.Lending;
using Growr.Actors.Origination;
using Growr.Actors.Payments;
using Growr.Features.Loans;

namespace Growr.Features.Origination;

/// <summary>Names the loan that a top-up settles, so that its agreement can say what the borrower gets.</summary>
internal sealed class TopUpApplication(Call call, Applicant borrower, LoanKey key, LoanTerms terms)
{
    /// <param name="application">As it came in.</param>
    /// <param name="chosen">Null for the smallest loan that can be settled.</param>
    /// <exception cref="RefusedError">VALIDATION: the chosen loan is not a running one of this borrower.</exception>
    public async Task<LoanApplication> NamedAsync(LoanApplication application, LoanKey? chosen)
    {
        if (!application.IsTopUp)
            return application;
        var loans = await call.Get<LoanLookup>().UnrepaidAsync(call.Tenant, borrower.Names);
        var settlements = await call.Get<TopUpQuotes>().SettlementsAsync(
            loans.Where(loan => chosen is null || loan.Key == chosen), application.Amount.Currency,
            application.PayoutTo.Rail, application.On);
        if (settlements is [])
            return chosen is null || await call.FindApplicationAsync(key) is not null
                ? application
                : throw RefusedError.Invalid(
                    "settles", "Name the running loan of this borrower that is to be settled.");

        var failures = await Task.WhenAll(settlements.Select(settlement => FailureAsync(application, settlement)));
        var place = Math.Max(0, Array.IndexOf(failures, null));
        return application with
        {
            Settles = new(settlements[place].LoanKey, settlements[place].Amount),
            Verification = application.Verification.With(failures[place] is { } failure ? [failure] : []),
        };
    }

    private async Task<FailedCheck?> FailureAsync(LoanApplication application, Settlement earlier)
    {
        var payout = new LoanContract(terms, application.Amount, application.Duration).Payout;
        var obstacle = await call.Get<LateTopUps>()
            .ObstacleAsync(call.Tenant, application.ProjectKey, earlier.LoanKey, application.On);
        return OrganizationChecks.TopUpFailureOf(payout, earlier.Amount, obstacle);
    }
}
