using Growr.Actors.Books;
using Growr.Actors.Tenancy;

namespace Growr.Features.Funding;

/// <summary>The loans of a project that you have invested in, without their borrowers.</summary>
[Named("fundedLoans"), Needs(Act.ReadLoans), Costly]
internal sealed record ListFundedLoans(ProjectKey ProjectKey) : ListQuery<Page<FundedLoan>>
{
    protected override async Task<Page<FundedLoan>> RunAsync(Call call)
    {
        call.Needs(Scope.FundedPseudonymously);
        // Of a project that one has not funded there are none, whether it exists or not.
        if (Positions.Of(call)
            .FirstOrDefault(one => one.ProjectKey == ProjectKey && one.PaidIn.IsPositive) is not { } own)
            return this.EmptyPage<FundedLoan>();
        var books = call.Node.BooksOf(own.OrganizationId);
        await books.CaughtUpIfHereAsync();
        var rows = books.Read("loans").Rows(BookKeys.Loan(ProjectKey, "")).Select(row => row.Value);
        return this.PageOf(rows, "ref/", row => FundedLoan.Text(row, "loanRef"), FundedLoan.Of);
    }
}
