using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Help;

/// <summary>
/// Asks your organization to call you. While a request of the same kind waits, no second one is made. Always true.
/// </summary>
/// <param name="Kind">Why you want to be called.</param>
[Needs(Act.ReadLoans, InSuspension = true), OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record AskForHelp(HelpKind Kind) : Command<bool>
{
    protected override Task<bool> RunAsync(Call call)
    {
        call.Needs(Scope.Self);
        var (id, tenant, user) = (call.NewId("help"), call.OwnTenant.Value, call.User.Value);
        return call.Get<AccountsStore>().DoAsync(async db =>
        {
            if (!await db.HelpRequests.AnyAsync(row => row.Id == id
                || (row.TenantId == tenant && row.AnsweredAt == null && row.UserId == user && row.Kind == Kind)))
                db.HelpRequests.Add(
                    new() { Id = id, TenantId = tenant, UserId = user, Kind = Kind, AskedAt = call.Now });
            return true;
        });
    }
}
