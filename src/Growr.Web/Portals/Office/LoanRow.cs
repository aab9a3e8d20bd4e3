using Growr.Actors.Lending;
using Growr.Features.Core.Wording;
using Growr.Features.Projects;

namespace Growr.Web.Portals.Office;

/// <summary>A loan as the office knows it.</summary>
public sealed record LoanRow(LoanView Loan, ActorId? BorrowerId, string Borrower, string Project)
{
    public required string Number { get; init; }

    public override string ToString() => $"{Loan.Key}";

    /// <summary>As one of several choices. Two loans can have the same number, so it says more than that.</summary>
    internal string In(Words T) => $"{Borrower}, {Number}, {Project}, {T.Of(Loan.OutstandingAmount)}";

    /// <summary>Loans with their numbers, and the names of their borrowers and projects.</summary>
    internal static async Task<List<LoanRow>> OfAsync(Visit visit, IReadOnlyList<LoanView> loans)
    {
        var (T, people) = (visit.Words, await visit.BorrowersAsync(loans.Select(loan => loan.UserDid)));
        var projects = new Dictionary<ProjectKey, string>();
        foreach (var key in loans.Select(loan => loan.ProjectKey).Distinct())
            projects[key] = (await visit.AskAsync(new GetProject(key)))?.Offer.Name ?? "";
        var numbers = await Task.WhenAll(loans.Select(visit.NumberAsync));
        return
        [
            .. from one in loans.Zip(numbers, (loan, number) => (Loan: loan, Number: number))
               let person = people.GetValueOrDefault(one.Loan.UserDid)
               select new LoanRow(one.Loan, person?.Id, person?.Name ?? T["Name erased"], projects[one.Loan.ProjectKey])
               {
                   Number = one.Number,
               },
        ];
    }
}

/// <summary>What a list of loans is read for.</summary>
public enum LoanFigure { Left, Overdue, Principal, Due }
