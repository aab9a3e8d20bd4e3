using System.Text;
using Growr.Actors.Payments;
using Growr.Features.Core;
using Growr.Features.Imports;
using Growr.Features.Payments;
using Growr.Features.Sheets;

namespace Growr.Host.Tests.Simulation;

/// <summary>An employer deducts the instalments of some members, and sends a list with one transfer.</summary>
internal static class ListMoves
{
    private const decimal OfStranger = 100;

    [Move(2)]
    public static async Task DeductAsync(Play play)
    {
        // The list is divided by what the books say is due, so the office checks them first.
        await play.Careless.CorrectAsync();
        if (await TransferMoves.TwoSharesAsync(play) is not { } shares
            || !shares.Keys.All(borrower => HasOneLoan(play, borrower)))
            return;
        shares[shares.Keys.First()] += play.Dice.Pick(0, 5_000);
        var expected = (await SendAsync(play.Careful, shares, new("TRIAL", play.Today), isDryRun: true)).Transfer!;
        if (expected.Members.All(member => member.Parts.IsEmpty))
            return;
        var slip = play.World.Receive(Purse.Bank, shares.Values.Sum() + OfStranger, play.Today);
        var sent = new ListedTransfer(slip.Reference, slip.On) { Total = slip.Amount.Kes(), IsSeparate = true };
        play.Tell($"An employer sends {slip.Amount:N2} with a list of two members and a stranger.");

        var doubled = shares.ToDictionary(share => share.Key, share => share.Value * 2);
        Assert.False(await Office.IsAcceptedAsync(() => SendAsync(play.Careless, doubled, sent)));
        await PostAsync(play.Careless, doubled, sent with { Total = null });
        await play.Careless.DecideInInboxAsync(
            new ReverseTransfer(slip.Reference, slip.On, "Last year's list", EnteredWrongly: true));
        await play.BothAsync(office => PostAsync(office, shares, sent));
        Assert.Equal(2, (await SendAsync(play.Careless, shares, sent)).Counts["KNOWN"]);

        var held = OfStranger;
        foreach (var (borrower, share) in shares)
        {
            var own = expected.Members.Single(member => member.Borrower.Id == borrower.Person[play.Careful].Id);
            if (share > own.Held.Units())
                borrower.Pocket.Pay(share - own.Held.Units(), play.Today);
            held += own.Held.Units();
        }
        play.World.Hold(held, play.Today);
        await play.BothAsync(office =>
            HeldMoves.HoldAsync(office, slip with { Amount = OfStranger }, HeldFor.UnknownPayer));
    }

    [Move]
    public static async Task PauseAsync(Play play)
    {
        var (from, until) = (play.Today.AddDays(play.Dice.Pick(-20, 0)), play.Today.AddDays(play.Dice.Pick(10, 40)));
        await play.Careless.CorrectAsync();
        if (await play.AnyLoanAsync(loan => loan.IsRunning() && loan.Opening is null && loan.StartDate <= from)
            is not var (borrower, _) || !HasOneLoan(play, borrower))
            return;
        play.Tell($"{borrower.Name}'s employer has deducted but not paid, so her group is paused until {until:O}.");
        await play.BothAsync(async office => Assert.Equal(1, await office.DecideInInboxAsync(
            new PauseGroup(await SheetMoves.SaveGroupAsync(play, office, [borrower]), from, until, "Not paid"))));
    }

    // Other moves take each loan to have a person of its own.
    private static bool HasOneLoan(Play play, Borrower borrower) =>
        play.Borrowers.Count(other => other.Person == borrower.Person) == 1;

    private static async Task PostAsync(Office office, Dictionary<Borrower, decimal> shares, ListedTransfer sent)
    {
        if (office.IsStrict)
            foreach (var alone in (Caller[])[office.Admin, office.Admin, await office.PuppetAsync()])
                if (await Office.IsAcceptedAsync(() => SendAsync(office, shares, sent, alone)))
                    throw new FailedCheckException("one admin", "she has posted a list of repayments");
        await SendAsync(office, shares, sent, office.Second);
    }

    private static async Task<ImportAnswer> SendAsync(
        Office office, Dictionary<Borrower, decimal> shares, ListedTransfer sent, Caller? by = null,
        bool isDryRun = false)
    {
        var rows = shares.Select(share => $"{share.Key.Person[office].Phone},{share.Value.Kes().ToDecimalString()}");
        using var list = new MemoryStream(
            Encoding.UTF8.GetBytes($"Phone,Amount\n{string.Join('\n', rows)}\nunknown,{OfStranger}"));
        using var turn = new SemaphoreSlim(1);
        var form = ImportForm.Of(_ => null) with { IsDryRun = isDryRun };
        var answer = await office.Host.Gate.HandleFileAsync(by ?? office.Admin, RepaymentImport.Use, call =>
            call.Get<RepaymentImport>().RunAsync(call, new(list, turn, Timeout.InfiniteTimeSpan, default), form, sent));
        await office.Host.StepsDoneAsync();
        return answer;
    }
}
