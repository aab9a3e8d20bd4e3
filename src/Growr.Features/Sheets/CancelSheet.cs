using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Sheets;

/// <summary>
/// Cancels a sheet while nothing of it is booked. Members who had something due are told that no payment was recorded.
/// </summary>
/// <param name="Id">ID of the sheet.</param>
/// <param name="Reason">The reason in words, up to 500 characters. It is kept for good, so name no borrower.</param>
[Needs(Act.MoveLoans)]
internal sealed record CancelSheet(string Id, string Reason) : Command<ShownSheet>
{
    protected override async Task<ShownSheet> RunAsync(Call call)
    {
        await call.SheetAsync(Id);
        var reason = call.Get<AccountKeys>().SealReason(call.Tenant, Input.Words(Reason));
        return await call.ChangeAsync(
            new SheetCommands.CancelSheet(call.SheetIdOf(Id), call.Command, call.User, reason));
    }
}
