using Growr.Actors.Lending;
using Growr.Features.Projects;

namespace Growr.Web.Portals.Office;

/// <summary>A loan as the office knows it.</summary>
public sealed record LoanRow(LoanView Loan, ActorId? BorrowerId, string Borrower, string Project)
{
    public override string ToString() => $"{Loan.Key}";

    /// <summary>Loans with the names of their borrowers and projects.</summary>
    internal static async Task<List<LoanRow>> OfAsync(Visit visit, IReadOnlyList<LoanView> loans)
    {
        var (T, people) = (visit.Words, await visit.BorrowersAsync(loans.Select(loan => loan.UserDid)));
        var projects = new Dictionary<ProjectKey, string>();
        foreach (var key in loans.Select(loan => loan.ProjectKey).Distinct())
            projects[key] = (await visit.AskAsync(new GetProject(key)))?.Offer.Name ?? "";
        return
        [
            .. from loan in loans
               let person = people.GetValueOrDefault(loan.UserDid)
               select new LoanRow(loan, person?.Id, person?.Name ?? T["Name erased"], projects[loan.ProjectKey]),
        ];
    }
}
