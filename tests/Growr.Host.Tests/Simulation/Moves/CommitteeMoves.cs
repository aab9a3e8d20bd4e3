using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Features.Core;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Simulation;

/// <summary>A committee lends less than was asked for.</summary>
internal static class CommitteeMoves
{
    [Move]
    public static Task OfferLessAsync(Play play) => LendAsync(play, _ => Task.CompletedTask);

    /// <summary>A new member joins, is prepared, and gets a loan by bank. Null if money is short.</summary>
    public static async Task<Borrower?> LendAsync(Play play, Func<Borrower, Task> prepare)
    {
        var offered = play.Dice.Hundreds(30, 150);
        var asked = offered + play.Dice.Hundreds(1, 50);
        if (await LendingMoves.FreeAsync(play) < offered)
            return null;
        if (await LendingMoves.FreeAsync(play.Careless) < offered)
            await play.Careless.CorrectAsync();
        if (!await TermsMoves.AllowAsync(play, offered, isLoan: true))
            return null;
        var borrower = await LendingMoves.JoinAsync(play);
        await prepare(borrower);
        play.Tell($"{borrower.Name} asks for {asked:N2}, and two of three voters offer {offered:N2}.");
        borrower.Loan = await play.BothAsync(
            office => DecideAsync(office, borrower, asked, offered, mistypes: office == play.Careless));
        play.Borrowers.Add(borrower);
        var payouts = await play.BothAsync(
            async office => (await office.DoAsync(new AddDisbursement(borrower.Loan[office]))).Key);
        borrower.PaidOut = (await play.Careful.LoanAsync(borrower)).PayoutAmount.Units();
        var slip = play.World.Pay(Purse.Bank, borrower.PaidOut, play.Today);
        borrower.Pocket.Get(slip.Amount, slip.On);
        await play.BothAsync(
            office => office.DoAsync(new ConfirmDisbursement(payouts[office], Proof: slip.Reference), office.Second));
        return borrower;
    }

    /// <summary>The committee ends afterwards, because the other moves let one admin approve.</summary>
    private static async Task<LoanKey> DecideAsync(
        Office office, Borrower borrower, decimal asked, decimal offered, bool mistypes)
    {
        var lender = new Lender(office.Host.Gate, office.Tenant);
        var voters = new List<Caller>();
        foreach (var name in (string[])["Amina", "Beth", "Chege"])
            voters.Add(await CommitteeDesk.VoterAsync(lender, name));
        await office.DoAsync(new SetCreditCommittee(
            new([new(asked.Kes(), 2)], [.. voters.Select(CommitteeDesk.SeatOf)])));

        var key = await LendingMoves.SignAsync(office, borrower, asked, 6, PaymentRail.Bank, decide: async loan =>
        {
            var offer = new ApproveLoan(loan, offered.Kes());
            if (await office.TryAloneAsync(offer))
                throw new FailedCheckException("one admin", "she has approved a loan of the committee");
            await office.DoAsync(new ApproveLoan(loan), voters[0]);
            await office.DoAsync(new VoteAgainstLoan(loan, "Too much"), voters[1]);
            if (mistypes)
                await office.DoAsync(offer with { Amount = (offered + 50).Kes() }, voters[1]);
            var corrected = offer with { OfferVersion = mistypes ? 1 : 0 };
            Assert.Equal(LoanStatus.Draft, (await office.DoAsync(corrected, voters[1])).Status);
            Assert.Equal(LoanStatus.Approved, (await office.DoAsync(offer, voters[2])).Status);
        });
        await office.AgreeAsync(new SetCreditCommittee(new([], [])));
        return key;
    }
}
