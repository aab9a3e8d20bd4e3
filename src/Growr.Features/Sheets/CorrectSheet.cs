using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Sheets;

/// <summary>
/// Says what a borrower has really paid at a meeting, also on a sheet that was cancelled. The sheet is WAITING again.
/// Once it is approved, a new payment replaces that of the line, for the same day and agent.
/// </summary>
/// <param name="Id">ID of the sheet.</param>
/// <param name="LoanKey">Key of a loan on it.</param>
/// <param name="Amount">The amount; 0 for no payment.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
/// <param name="Guarantee">Number of the guarantee, for the line of a guarantor.</param>
[Needs(Act.MoveLoans), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record CorrectSheet(string Id, LoanKey LoanKey, Money Amount, string Reason, int? Guarantee = null)
    : Command<ShownSheet>
{
    protected override async Task<ShownSheet> RunAsync(Call call)
    {
        var sheet = await call.SheetAsync(Id);
        var shown = await call.ChangeAsync(new SheetCommands.CorrectSheet(call.SheetIdOf(Id), call.Command, call.User,
            SheetAmount.KeyOf(LoanKey, Guarantee), Amount, await call.ReasonAsync(LoanKey, Reason)));
        if (sheet.Status == SheetStatus.Cancelled && call.Receipt is null)
            await MeetingDays.RestoreAsync(call, sheet);
        return shown;
    }
}
