using Growr.Actors.Tenancy;
using Growr.Features.Registers;
using Growr.Features.Sheets;

namespace Growr.Features.Imports;

/// <summary>What a payer should deduct for the members of a group. Those with nothing due are left out.</summary>
/// <param name="GroupId">ID of the group.</param>
/// <param name="DueBy">Instalments until this day are added to what is overdue.</param>
[Named("deductions"), Needs(Act.MoveLoans), Costly]
internal sealed record ListDeductions(string GroupId, DateOnly DueBy) : ListQuery<Page<Deduction>>
{
    protected override async Task<Page<Deduction>> RunAsync(Call call)
    {
        var group = (await call.Get<Groups>().OfAsync(call, Input.Id(GroupId, "groupId"))).FirstOrDefault()
            ?? throw Groups.Unknown;
        await call.Node.ListsAsync(call.Tenant);
        var index = await call.Get<PeopleIndex>().LinkedAsync(call.Tenant);
        var debts = MemberDebts.Of(call, index, group.MemberIds, await call.TodayAsync(), DueBy);
        var deductions =
            from loans in debts.Loans
            let due = loans.Select(loan => loan.AllDue).Aggregate((sum, one) => sum + one)
            where due.IsPositive
            select new Deduction(loans.Key, due);
        return this.PageOf(deductions, "deduction/", one => one.MemberId.Value);
    }
}

/// <summary>One line of the list that a payer gets.</summary>
/// <param name="MemberId">ID of the member.</param>
/// <param name="Amount">What is due on all their loans in the organization's currency.</param>
internal sealed record Deduction(ActorId MemberId, Money Amount);
