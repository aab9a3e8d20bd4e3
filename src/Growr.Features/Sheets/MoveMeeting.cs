using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Sheets;

/// <summary>
/// Cancels an open sheet, and opens the group's sheet for another day. No member is told of a missing payment or listed
/// for a visit. ILLEGAL_STATE once the sheet has come or is over 7 days late, and if the other day has a sheet.
/// </summary>
/// <param name="Id">ID of the sheet.</param>
/// <param name="On">The new day of the meeting, from today up to 7 days ahead.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record MoveMeeting(string Id, DateOnly On) : Command<ShownSheet>
{
    protected override async Task<ShownSheet> RunAsync(Call call)
    {
        var sheet = await call.SheetAsync(Id);
        return await call.Get<Groups>().Turns
            .RunAsync([$"{call.Tenant}/{sheet.GroupId}"], () => MoveAsync(call, sheet));
    }

    protected override async Task<ShownSheet> RepeatAsync(Call call) =>
        await new OpenSheet((await call.SheetAsync(Id)).GroupId, On).ShownAsync(call);

    private async Task<ShownSheet> MoveAsync(Call call, SheetView sheet)
    {
        var opening = new OpenSheet(sheet.GroupId, On);
        // After a crash, the sheet may be cancelled and the other one not open yet.
        if (sheet.MovedTo != On)
        {
            await RequireMovableAsync(call, sheet);
            await opening.RequirePossibleInsteadOfAsync(call, sheet);
            var cancel = new SheetCommands.CancelSheet(call.SheetIdOf(Id), call.Command, call.User, Reason: "");
            await call.ChangeAsync(cancel with { MovedTo = On });
        }
        var opened = await opening.OpenAsync(call);
        await MeetingDays.PassOnAsync(call, sheet);
        return opened;
    }

    private async Task RequireMovableAsync(Call call, SheetView sheet)
    {
        var today = await call.TodayAsync();
        if (On < today || On == sheet.On)
            throw RefusedError.Invalid("on", "Choose another day for the meeting, today or later.");
        if (SheetRules.IsLate(sheet.On, today))
            throw new RefusedError(Codes.IllegalState, "This sheet is too late to be moved. Send it, or cancel it.");
    }
}
