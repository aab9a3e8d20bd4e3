using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Help;

/// <summary>
/// Notes that a borrower was called, and takes the request off the list. False if it does not wait for you any more.
/// </summary>
/// <param name="Id">ID of the request.</param>
[Needs(Act.ReadLoans), OnRepeat(Repeat.KeptAnswer)]
internal sealed record AnswerHelpRequest(string Id) : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        call.Needs(Scope.OwnOrganization, Scope.AssignedBorrowers);
        var now = call.Now;
        if (!(await HelpRequest.WaitingAsync(call)).Exists(one => one.Id == Id))
            return false;
        await call.Get<AccountsStore>().ChangeAsync(db => db.HelpRequests.Where(row => row.Id == Id)
            .ExecuteUpdateAsync(row => row.SetProperty(one => one.AnsweredAt, now)));
        return true;
    }
}
