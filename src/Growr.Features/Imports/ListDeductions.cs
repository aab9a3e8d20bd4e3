using Growr.Actors.Tenancy;
using Growr.Features.Registers;
using Growr.Features.Sheets;

namespace Growr.Features.Imports;

/// <summary>What a payer should deduct for a group or a branch. Members with nothing due are left out.</summary>
/// <param name="DueBy">Instalments until this day are added to what is overdue.</param>
/// <param name="GroupId">ID of the group. Give either this or `branch`.</param>
/// <param name="Branch">Number of the branch.</param>
[Named("deductions"), Needs(Act.MoveLoans), Costly]
internal sealed record ListDeductions(DateOnly DueBy, string? GroupId = null, int? Branch = null)
    : ListQuery<Page<Deduction>>
{
    protected override async Task<Page<Deduction>> RunAsync(Call call)
    {
        if (GroupId is null == Branch is null)
            throw RefusedError.Invalid("groupId", "Name either a group or a branch.");
        await call.Node.ListsAsync(call.Tenant);
        var index = await call.Get<PeopleIndex>().LinkedAsync(call.Tenant);
        var members = call.ReadBranch(Branch) is { } branch
            ? index.MembersOf(branch)
            : (await call.Get<Groups>().OfAsync(call, Input.Id(GroupId!, "groupId"))).FirstOrDefault()?.MemberIds
                ?? throw Groups.Unknown;
        var today = await call.TodayAsync();
        return await this.FindAsync(members.Select(member => member.Value), "deduction/",
            some => Task.FromResult(DeductionsOf(some)), one => one.MemberId.Value);

        IEnumerable<Deduction> DeductionsOf(string[] some) =>
            from loans in MemberDebts.Of(call, index, some.Select(id => new ActorId(id)), today, DueBy).Loans
            let due = loans.Select(loan => loan.AllDue).Aggregate((sum, one) => sum + one)
            where due.IsPositive
            select new Deduction(loans.Key, due);
    }
}

/// <summary>One line of the list that a payer gets.</summary>
/// <param name="MemberId">ID of the member.</param>
/// <param name="Amount">What is due on all their loans in the organization's currency.</param>
internal sealed record Deduction(ActorId MemberId, Money Amount);
