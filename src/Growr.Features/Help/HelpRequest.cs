using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Features.Registers;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Help;

/// <summary>A borrower's wish to be called by the organization.</summary>
/// <param name="Id">ID of the request.</param>
/// <param name="Borrower">Who asks.</param>
/// <param name="Kind">Why.</param>
/// <param name="AskedAt">When it was asked for.</param>
internal sealed record HelpRequest(string Id, BorrowerName Borrower, HelpKind Kind, DateTimeOffset AskedAt)
{
    /// <summary>Those that wait and that the caller may see. A borrower who was erased waits for nothing.</summary>
    public static async Task<List<HelpRequest>> WaitingAsync(Call call)
    {
        call.Needs(Scope.OwnOrganization, Scope.AssignedBorrowers, Scope.Self);
        var tenant = call.OwnTenant.Value;
        var rows = await call.Get<AccountsStore>().DoAsync(db =>
            db.HelpRequests.AsNoTracking().Where(row => row.TenantId == tenant && row.AnsweredAt == null)
                .ToListAsync());
        if (rows.Count == 0)
            return [];
        var people = await call.Get<People>().FindAsync(call.Tenant, rows.Select(row => new ActorId(row.UserId)));
        return
        [
            .. from row in rows
               let person = people.GetValueOrDefault(new ActorId(row.UserId))
               where person is { Status: UserStatus.Active or UserStatus.Blocked } && call.Scope switch
               {
                   Scope.Self => person.Id == call.User,
                   Scope.AssignedBorrowers => person.AgentId == call.User && row.Kind != HelpKind.Complaint,
                   _ => true,
               }
               select new HelpRequest(row.Id, BorrowerName.Of(person), row.Kind, row.AskedAt),
        ];
    }
}
