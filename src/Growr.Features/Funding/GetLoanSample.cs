using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using AskTimeoutException = Akka.Actor.AskTimeoutException;

namespace Growr.Features.Funding;

/// <summary>
/// Running loans for an auditor to check, drawn by their principal from those in `fundedLoans` or `remoteLoans`. The
/// same loans and seed give the same list. A lender on another node is not asked, and so does not learn the choice.
/// </summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Size">Number of draws, from 1 to 100. A loan that is drawn again is listed once.</param>
/// <param name="Seed">A text of up to 200 characters that the lender did not know beforehand.</param>
/// <param name="OrganizationDid">DID of the lender, if it is on another node.</param>
[Named("loanSample"), Needs(Act.ReadLoans), Costly]
internal sealed record GetLoanSample(ProjectKey ProjectKey, int Size, string Seed, string? OrganizationDid = null)
    : Query<IReadOnlyList<FundedLoan>>
{
    private const int SeedCharsMax = 200;

    protected override async Task<IReadOnlyList<FundedLoan>> RunAsync(Call call)
    {
        call.Needs(Scope.FundedPseudonymously);
        if (Size is < 1 or > LoanSample.DrawsMax)
            throw RefusedError.Invalid("size", $"A sample has 1 to {LoanSample.DrawsMax} draws.");
        if (string.IsNullOrWhiteSpace(Seed) || Seed.Length > SeedCharsMax)
            throw RefusedError.Invalid("seed", $"A seed has 1 to {SeedCharsMax} characters.");
        Input.Plain(Seed);
        if (OrganizationDid is null)
            return await new ListFundedLoans(ProjectKey).LenderAsync(call) is { } lender
                ? await DrawHereAsync(call.Node, lender)
                : [];
        var loans = await call.Get<IHoldingsElsewhere>().LoansAsync(call.Caller, OrganizationDid, ProjectKey);
        return LoanSample.Draw(loans.Where(loan => loan.Status is "DISBURSED" or "DEFAULTED"),
            loan => (loan.LoanRef, loan.OutstandingPrincipal.MinorUnits), Size, Seed);
    }

    private async Task<List<FundedLoan>> DrawHereAsync(GrowrNode node, TenantId lender)
    {
        var loans = (await ProjectCapital.OfAsync(node, lender, ProjectKey)).OpenLoans();
        var (book, today) = (node.BooksOf(lender).Read("loans"), await node.TodayAsync(lender));
        return LoanSample.Draw(loans, loan => (loan.Ref, loan.RiskOn(today).Principal.MinorUnits), Size, Seed)
            .ConvertAll(loan => FundedLoan
                .Of(book.Row(loan.Id) ?? throw new AskTimeoutException("This member's copy of the book is behind."))
                .With(loan.RiskOn(today)));
    }
}
