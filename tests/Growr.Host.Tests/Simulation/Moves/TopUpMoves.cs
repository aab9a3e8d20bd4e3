using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Features.Loans;
using Growr.Features.Payments;

namespace Growr.Host.Tests.Simulation;

/// <summary>An office tries to pass a loan on to its other project. No late loan may get there.</summary>
internal static class TopUpMoves
{
    [Move]
    public static async Task PassOnAsync(Play play)
    {
        if (play.Today.Month == 1 && play.Today.Year == Story.Start.Year
            || await play.AnyLoanAsync(Fits) is not var (borrower, loan))
            return;
        await play.Careless.CorrectAsync();
        await OpenSecondProjectAsync(play);
        var amount = Math.Ceiling(loan.OutstandingAmount.Units() / 100) * 100 + 3_000;
        if (await LendingMoves.FreeAsync(play, play.Careful.GroupProject) < amount)
            return;

        play.Tell($"{borrower.Name} asks the second project for {amount:N2}, to settle her loan.");
        borrower.IsReserved = true;
        await play.BothAsync(async office =>
        {
            LoanKey? topUp = null;
            await Office.IsAcceptedAsync(async () => topUp = await LendingMoves.SignAsync(
                office, borrower, amount, 6, PaymentRail.Bank, office.GroupProject, isTopUp: true));
            if (topUp is not { } key)
                return;
            await RequireOnTimeAsync(play, office, borrower, "approved");
            play.Later(loan.NextDue!.On.AddDays(1), () => PayOutAsync(play, office, borrower, key));
        });

        bool Fits(LoanView one) => one.Status == LoanStatus.Disbursed && one.ProjectKey == play.Careful.Project
            && one.NextDue?.On < play.Today.AddDays(25);
    }

    private static async Task PayOutAsync(Play play, Office office, Borrower borrower, LoanKey topUp)
    {
        play.Tell($"{borrower.Name} has paid nothing meanwhile, and an office tries to pay her top-up out.");
        if (await office.TryAsync(new AddDisbursement(topUp)) is { } order)
        {
            await RequireOnTimeAsync(play, office, borrower, "ordered");
            await office.DoAsync(new FailPayment(order.Key, "Not needed"));
        }
        await office.DecideInInboxAsync(new CancelLoan(topUp, "Not needed"));
        borrower.IsReserved = office == play.Careful;
    }

    private static async Task RequireOnTimeAsync(Play play, Office office, Borrower borrower, string step)
    {
        if (await office.LoanAsync(borrower) is { DaysPastDue: > 0 } loan && loan.IsRunning()
            && loan.Schedule.Any(line => line.Due < play.Today && line.Unpaid().Units() > line.Total().Units() / 2))
            throw new FailedCheckException("a late loan", $"another project has {step} a top-up for {borrower.Name}");
    }

    private static async Task OpenSecondProjectAsync(Play play)
    {
        if (play.Careful.GroupProject is not null)
            return;
        var terms = OfficeMoves.AnyTerms(play.Dice);
        var capital = play.World.Receive(Purse.Bank, 30_000, play.Today);
        play.Tell($"A second project has {capital.Amount:N2}.");
        await play.BothAsync(
            async office => office.GroupProject = await OfficeMoves.OpenAsync(office, "Market stalls", terms, capital));
    }
}
