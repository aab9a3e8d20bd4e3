using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Registers;

namespace Growr.Features.Loans;

/// <summary>
/// Whom to visit and what to collect, the oldest debt first: for agents among the borrowers they visit, for admins in
/// the whole organization.
/// </summary>
/// <param name="On">The day of the round; by default the business date, which an earlier day means, too.</param>
/// <param name="AgentId">Only borrowers whom this agent visits. For admins.</param>
[Named("round"), Needs(Act.ReadLoans), Costly]
internal sealed record ListRound(DateOnly? On = null, ActorId? AgentId = null) : ListQuery<CountedPage<RoundStop>>
{
    protected override async Task<CountedPage<RoundStop>> RunAsync(Call call)
    {
        call.Needs(Scope.OwnOrganization, Scope.AssignedBorrowers);
        var today = await call.TodayAsync();
        var on = On > today ? On.Value : today;
        var due = new ListLoans(AgentId: AgentId, DueUntil: on, OrderBy: LoanOrder.NextDueOn);
        var page = await call.Gate.AskAsync(call.Caller, due with { First = First, After = After }, call.Stop);
        var people = await call.Get<People>().BorrowersAsync(call.Tenant, page.Edges.Select(edge => edge.Node.UserDid));
        var stops = page.Edges.Select(edge => new Edge<RoundStop>(edge.Cursor, StopOf(edge.Node)));
        return new(new([.. stops], page.PageInfo), page.TotalCount);

        RoundStop StopOf(LoanView loan)
        {
            var amount = RoundStop.DueBy(loan, today, on);
            var person = people.GetValueOrDefault(loan.UserDid);
            var phone = person is { HasCard: false } ? person.Contact : null;
            return new(loan, amount, person?.Name, phone, person?.Status != UserStatus.Invited);
        }
    }
}

/// <summary>A loan with something to collect.</summary>
/// <param name="Loan">The loan as it is today.</param>
/// <param name="Amount">What is due today, and the instalments from then until the day of the round.</param>
/// <param name="Name">Name of the borrower; null once their record has been erased.</param>
/// <param name="Phone">Phone number of the borrower; null if they have none, or their record was erased.</param>
/// <param name="IsRegistered">False for an imported member who has not registered yet.</param>
internal sealed record RoundStop(LoanView Loan, Money Amount, string? Name, string? Phone, bool IsRegistered)
{
    public override string ToString() => $"stop at {Loan.Key}";

    /// <summary>What is due today, and the instalments from then until a later day.</summary>
    internal static Money DueBy(LoanView loan, DateOnly today, DateOnly on) =>
        loan.Schedule.Where(line => line.Due > today && line.Due <= on).Aggregate(
            loan.AmountDue ?? Money.Zero(loan.ContractAmount.Currency), (sum, line) => sum + line.Unpaid());
}
