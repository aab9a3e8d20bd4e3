using System.Collections.Immutable;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Registers;

namespace Growr.Features.Loans;

/// <summary>What a borrower owes on running loans in one currency.</summary>
/// <param name="BorrowerId">ID of the borrower's account.</param>
/// <param name="OutstandingAmount">Everything that is left to pay, without loans that were written off.</param>
/// <param name="DaysPastDue">The most days that one of these loans is late.</param>
internal sealed record BorrowerDebt(ActorId BorrowerId, Money OutstandingAmount, int DaysPastDue);

/// <summary>
/// What some borrowers owe, for a list of people. Borrowers without a running loan are left out, and for an agent
/// those whom they do not visit.
/// </summary>
/// <param name="BorrowerIds">IDs of up to 100 borrowers.</param>
[Named("borrowerDebts"), Needs(Act.ReadLoans), Costly]
internal sealed record ListBorrowerDebts(ImmutableArray<ActorId> BorrowerIds) : Query<IReadOnlyList<BorrowerDebt>>
{
    protected override async Task<IReadOnlyList<BorrowerDebt>> RunAsync(Call call)
    {
        call.Needs(Scope.OwnOrganization, Scope.AssignedBorrowers);
        if (BorrowerIds.Length > Paging.SizeMax)
            throw RefusedError.Invalid("borrowerIds", $"Choose 1 to {Paging.SizeMax} borrowers.");
        if (BorrowerIds.IsEmpty)
            return [];
        await (await call.Node.ListsAsync(call.OwnTenant)).AgedAsync();
        var people = await call.Get<PeopleIndex>().LinkedAsync(call.Tenant);
        var running = people.RowsOf(Tables.Loans, new(), BorrowerIds)
            .FindAll(loan => loan.Status is LoanStatus.Disbursed or LoanStatus.Defaulted);
        return
        [
            .. from one in people.WithOwners(running)
               where one.Borrower is { } owner && (call.Scope == Scope.OwnOrganization || owner.AgentId == call.User)
               group one.Row by (one.Borrower!.Id, one.Row.Outstanding.Currency) into loans
               orderby BorrowerIds.IndexOf(loans.Key.Id), loans.Key.Currency.Code
               select new BorrowerDebt(
                   loans.Key.Id, loans.Select(loan => loan.Outstanding).Aggregate((sum, one) => sum + one),
                   loans.Max(loan => loan.DaysPastDue)),
        ];
    }
}
