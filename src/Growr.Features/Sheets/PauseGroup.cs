using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Registers;

namespace Growr.Features.Sheets;

/// <summary>
/// Proposes the pause of `pauseDelinquency` for all running loans of a group's members, such as when their employer has
/// deducted their instalments and not paid. It waits in `proposals`.
/// </summary>
/// <param name="GroupId">ID of the group.</param>
/// <param name="FromOn">The first day.</param>
/// <param name="UntilOn">The first day that counts again.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record PauseGroup(string GroupId, DateOnly FromOn, DateOnly UntilOn, string Reason) : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        var group = (await call.Get<Groups>().OfAsync(call, Input.Id(GroupId, "groupId"))).FirstOrDefault()
            ?? throw Groups.Unknown;
        await call.Node.ListsAsync(call.Tenant);
        var loans = (await call.Get<PeopleIndex>().LinkedAsync(call.Tenant))
            .RowsOf(Tables.Loans, new(), group.MemberIds)
            .Where(loan => loan.Status is LoanStatus.Disbursed or LoanStatus.Defaulted).Select(loan => loan.Key);
        var pause = new GroupPause(group.Name, new(FromOn, UntilOn), Input.Words(Reason), [.. loans]);
        await call.Get<Proposals>().SubmitAsync(call, GroupPauseProposal.Kind, group.Id, pause);
        return true;
    }
}
