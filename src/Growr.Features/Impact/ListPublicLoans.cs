using System.Text.Json.Nodes;
using Growr.Actors.Books;
using Growr.Features.Registers;

namespace Growr.Features.Impact;

/// <summary>The loans of a project as its public book has them: rounded, late, and without their borrowers.</summary>
[Named("publicLoans"), Anyone, Costly]
internal sealed record ListPublicLoans(ProjectKey ProjectKey) : ListQuery<Page<PublishedLoan>>
{
    protected override Task<Page<PublishedLoan>> RunAsync(Call call) => Task.FromResult(this.PageOf(
        call.Get<PublishedProjects>().Books("loans").SelectMany(one => call.Node.BooksOf(one.Lender.Id)
            .ReadIfSound("loans", NextRowsIn, isPublic: true)),
        "ref/", row => row.Value.Text("loanRef"), row => PublishedLoan.Of(row.Value)));

    private IEnumerable<(string Key, JsonObject Value)> NextRowsIn(BookReader book) => book.Rows(
        BookKeys.Loan(ProjectKey, ""), (ulong)this.Size() + 1,
        this.KeyAfter("ref/") is { } last ? BookKeys.Loan(ProjectKey, last) : null);
}

/// <summary>A loan as anybody can read it.</summary>
/// <param name="LoanRef">The loan's public reference. The organization knows it by another key.</param>
/// <param name="Status">Status of the loan, such as DISBURSED.</param>
/// <param name="ContractAmount">Amount of the loan, rounded.</param>
/// <param name="Duration">Number of instalment periods.</param>
/// <param name="PaidOutIn">Month of the payout, such as 2026-01; null before it.</param>
/// <param name="RepaidPercent">How much is repaid, in steps of ten percent.</param>
/// <param name="Bucket">Days past due: CURRENT, 1-30, 31-60, 61-90, 91-180, 181-365 or &gt;365.</param>
internal sealed record PublishedLoan(
    string LoanRef, string Status, Money ContractAmount, int Duration, string? PaidOutIn, int RepaidPercent,
    string Bucket)
{
    public static PublishedLoan Of(JsonObject row) => new(
        row.Text("loanRef"), row.Text("status"),
        Money.Parse(row.Text("contractAmount"), Currency.Parse(row.Text("currency"))), (int)row["duration"]!,
        (string?)row["startMonth"], (int)row["repaidPercent"]!, row.Text("bucket"));
}
