using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Features.Core;
using Growr.Features.Guarantees;
using Growr.Features.Imports;
using Growr.Features.Loans;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Simulation;

/// <summary>Loans get guarantors and collateral after their payout.</summary>
internal static class SecurityMoves
{
    [Move]
    public static async Task ImportAsync(Play play)
    {
        await LendingMoves.ImportAsync(play);
        var borrower = play.Borrowers[^1];
        // Other moves would not ask a guarantor to sign a new plan.
        borrower.IsReserved = true;
        var guarantor = await RegisterAsync(play, 1, play.Dice.Hundreds(10, 30));
        play.Tell($"Lists add a guarantor of {guarantor.Signed:N2} and an item, which is then replaced.");
        await play.BothAsync(async office =>
        {
            var phone = borrower.Person[office].Phone;
            await PostAsync(office, $"Phone,Guarantor,Amount\n{phone},{guarantor.Person[office].Phone},",
                guarantor.Signed);
            await PostAsync(office, $"Phone,Kind,Value\n{phone},Savings,", 500);
            await DecideAsync(office, new ProposeCollateral(borrower.Loan[office], CollateralKind.Vehicle,
                $"KM {borrower.Number} X", 900m.Kes(), play.Today, RateE4.FromPercent(50), "Needs them", Replaces: 1));
        });
    }

    /// <summary>A further member signs, perhaps in the place of another. Nobody else can then owe more.</summary>
    public static async Task JoinAsync(Play play, Borrower borrower, List<Guarantor> guarantors)
    {
        var before = await GuaranteesAsync(play.Careful, borrower);
        if (!(await play.Careful.LoanAsync(borrower)).IsRunning())
            return;
        var replaced = play.Dice.Pick<GuaranteeShown?>([null, .. before.Where(one => one.CanBeReplaced)]);
        var joiner = await RegisterAsync(
            play, guarantors.Count + 1, replaced?.Figures.Amount.Units() ?? play.Dice.Hundreds(10, 30));
        play.Tell($"Guarantor {joiner.Number} joins the loan of {borrower.Name} with {joiner.Signed:N2}"
            + (replaced is null ? "." : $", in the place of guarantor {replaced.Number}."));
        await play.BothAsync(async office =>
        {
            var (loan, person) = (borrower.Loan[office], joiner.Person[office]);
            await DecideAsync(
                office, new ProposeGuarantor(loan, person.Phone, joiner.Signed.Kes(), "Is late", replaced?.Number));
            var paper = await office.AskAsync(new GetGuaranteePaper(loan, joiner.Number), person.Caller);
            await office.DoAsync(new SignGuarantee(loan, joiner.Number, paper!.Hash, Lender.Pin), person.Caller);
        });
        guarantors.Add(joiner);
        foreach (var (old, now) in before.Zip(await GuaranteesAsync(play.Careful, borrower)))
            if (now.Figures.Exposure.Units() > old.Figures.Exposure.Units() + OddCoin)
                throw new FailedCheckException("a new guarantor", $"guarantor {old.Number} can owe more than before");
    }

    private static async Task<Guarantor> RegisterAsync(Play play, int number, decimal amount)
    {
        play.Guarantors.Add(new(
            number, amount, await play.BothAsync(office => office.RegisterAsync($"{GuaranteeMoves.Name}{number}"))));
        return play.Guarantors[^1] with { Pocket = new() };
    }

    private static async Task DecideAsync(Office office, Command<LoanView> change)
    {
        var loan = await office.DoAsync(change);
        var confirm = new ConfirmLoanChange(loan.Key, loan.Proposal!.Number);
        if (await office.TryAloneAsync(confirm))
            throw new FailedCheckException("one admin", $"she has confirmed her own {change}");
        await office.DoAsync(confirm, office.Second);
    }

    // Under STRICT the first admin mistypes the amount, so that the second one's list waits in its place.
    private static async Task PostAsync(Office office, string list, decimal amount)
    {
        if (office.IsStrict)
            foreach (var (typed, by) in ((decimal, Caller)[])
                [
                    (amount + 1, office.Admin), (amount, office.Second), (amount + 1, office.Admin),
                    (amount, office.Admin), (amount, await office.PuppetAsync()),
                ])
                if (await Office.IsAcceptedAsync(() => SendAsync(office, $"{list}{typed}", by)))
                    throw new FailedCheckException("one admin", "she has imported a list of security");
        Assert.Equal(1, (await SendAsync(office, $"{list}{amount}", office.Second)).Counts["NEW"]);
        Assert.Equal(1, (await SendAsync(office, $"{list}{amount}", office.Admin)).Counts["KNOWN"]);
    }

    private static async Task<ImportAnswer> SendAsync(Office office, string csv, Caller by)
    {
        using var list = new MemoryStream(Encoding.UTF8.GetBytes(csv));
        using var turn = new SemaphoreSlim(1);
        var (gate, file) = (office.Host.Gate, new SentFile(list, turn, Timeout.InfiniteTimeSpan, default));
        var form = ImportForm.Of(_ => null) with { IsDryRun = false };
        return await (csv.Contains("Guarantor", StringComparison.Ordinal)
            ? gate.HandleFileAsync(by, GuarantorImport.Use, call => RunAsync(call, call.Get<GuarantorImport>()))
            : gate.HandleFileAsync(by, CollateralImport.Use, call => RunAsync(call, call.Get<CollateralImport>())));

        Task<ImportAnswer> RunAsync(Call call, SecurityImport import) => import.RunAsync(call, file, form);
    }

    private static async Task<IReadOnlyList<GuaranteeShown>> GuaranteesAsync(Office office, Borrower borrower) =>
        (await office.AskAsync(new GetLoanSecurity(borrower.Loan[office])))!.Guarantees;

    private const decimal OddCoin = 1;
}
