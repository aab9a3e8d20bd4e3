using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;
using Growr.Features.Registers;

namespace Growr.Features.Origination;

/// <summary>
/// The other accounts that may belong to the borrower of a loan, and have a loan or an open application; at most 50.
/// Compare the identity documents before you approve it.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
[Named("namesakes"), Needs(Act.ReadLoans)]
internal sealed record ListNamesakes(LoanKey LoanKey) : Query<IReadOnlyList<BorrowerName>>
{
    protected override async Task<IReadOnlyList<BorrowerName>> RunAsync(Call call)
    {
        call.Needs(Scope.OwnOrganization);
        call.NeedsPeople();
        var loan = await call.Node.Lending.Find(call.OwnTenant, LoanKey)
            ?? throw RefusedError.NotFound("No such loan.");
        if (await call.Get<LoanLookup>().BorrowerOfAsync(call.Tenant, loan) is not { Id: var borrower })
            return [];
        var marks = new IdentityMarks(await call.Get<Identities>().OfAsync(borrower));
        var found = new List<BorrowerName>();
        await foreach (var other in call.Get<Applications>().BorrowingAsync(call.Tenant, borrower, marks.OfNamesakes))
            if (await call.Get<UserAccounts>().FindAsync(other) is { } user)
                found.Add(new(other, user.Name));
        return [.. found.Take(CountMax)];
    }

    private const int CountMax = 50;
}
