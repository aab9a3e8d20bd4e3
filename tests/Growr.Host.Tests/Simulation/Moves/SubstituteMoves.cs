using Growr.Actors.Tenancy;
using Growr.Features.Payments;
using Growr.Features.Sheets;

namespace Growr.Host.Tests.Simulation;

/// <summary>A substitute holds a meeting, and brings the paper and the cash to the same admin.</summary>
internal static class SubstituteMoves
{
    [Move]
    public static async Task StandInAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.IsRunning()) is not var (borrower, loan))
            return;
        await play.Careless.CorrectAsync();
        var paid = play.World.Receive(Purse.CashBox, RepaymentMoves.AnyAmount(play, loan), play.Today).Amount.Kes();
        borrower.Pocket.Pay(paid.Units(), play.Today);
        play.Tell($"{borrower.Name} pays {paid.Units():N2} to a substitute, who brings them to the office.");
        await play.BothAsync(async office =>
        {
            var substitute = await office.RegisterAsync("Substitute", UserType.OriginatorAgent);
            var group = await SheetMoves.SaveGroupAsync(play, office, [borrower]);
            var open = new OpenSheet(group, play.Today);
            if (play.World.Holidays.Count > 0)
                await office.DecideInInboxAsync(open);
            var sheet = (await office.DoAsync(open)).Id;
            await office.DoAsync(new ReassignSheet(sheet, substitute.Id));
            await office.DoAsync(new SubmitSheet(sheet, [new(borrower.Loan[office], paid)], paid));
            // One approval books a sheet that waits, and another a line that looks like a double.
            for (var left = 2; left > 0; left--)
                if (await office.AskAsync(new GetSheet(sheet)) is { NeedsAdmin: true } now)
                    await office.DoAsync(new ApproveSheet(sheet, (int)now.Version), office.Second);
            if ((await office.DoAsync(new ReceiveCash(substitute.Id, paid))).ProposalId is not { } handover
                || await office.TryAloneAsync(new ConfirmCashEntry(handover)))
                throw new FailedCheckException("one admin", "she has received the cash of a sheet that she typed");
            await office.DoAsync(new AnswerHandover(handover, IsCorrect: true), substitute.Caller);
        });
    }
}
