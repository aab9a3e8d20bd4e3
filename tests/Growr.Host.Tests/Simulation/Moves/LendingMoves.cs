using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Features.Core;
using Growr.Features.Credentials;
using Growr.Features.Funding;
using Growr.Features.Imports;
using Growr.Features.Loans;
using Growr.Features.Origination;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Simulation;

/// <summary>Loans begin.</summary>
internal static class LendingMoves
{
    [Move(2)]
    public static async Task LendAsync(Play play)
    {
        var isCash = play.Dice.Next(3) == 0;
        if (await OrderPayoutAsync(play, isCash ? PaymentRail.Cash : PaymentRail.Bank)
            is not var (borrower, payouts, amount))
            return;
        if (isCash)
            await CashMoves.DrawAsync(play, amount);
        var slip = play.World.Pay(isCash ? Purse.CashBox : Purse.Bank, amount, play.Today);
        await play.BothAsync(async office => await (isCash
            ? office.DoAsync(new ConfirmDisbursement(payouts[office],
                await office.CodeAsync(borrower, payouts[office].Value)), await office.AgentAsync(borrower.Agent))
            : office.DoAsync(new ConfirmDisbursement(payouts[office], Proof: slip.Reference), office.Second)));
    }

    [Move]
    public static async Task AbandonPayoutAsync(Play play)
    {
        if (await OrderPayoutAsync(play, PaymentRail.Bank) is not var (borrower, payouts, _))
            return;
        await play.AloneAsync("record the payout",
            office => office.TryAloneAsync(new ConfirmDisbursement(payouts[office], Proof: "NEVERSENT")));
        await play.Careful.DoAsync(new FailPayment(payouts[play.Careful], "Wrong account"));
        play.Tell("  The careless office records it, although it never left, and reverses that.");
        var (careless, key) = (play.Careless, payouts[play.Careless]);
        await careless.DoAsync(new ConfirmDisbursement(key, Proof: "NEVERSENT"), careless.Second);
        await RepaymentMoves.ReverseAsync(careless, key);
        await CancelAsync(play, borrower);
    }

    [Move]
    public static async Task ImportAsync(Play play)
    {
        var (borrower, owed) = (await JoinAsync(play), play.Dice.Hundreds(20, 100));
        await play.AloneAsync("import a loan", async office =>
        {
            await IsTakenAsync(office, owed, office.Admin);
            await IsTakenAsync(office, owed, await office.PuppetAsync());
        });
        play.Tell($"{borrower.Name}'s old loan is imported with {owed:N2}, by the careless office at its second try.");
        var wrong = await ImportAsync(play.Careless, owed + 500);
        await ChangeMoves.DecideAsync(play.Careless, new TakeBackImport(wrong, "Wrong balance"));
        borrower.Loan = await play.BothAsync(office => ImportAsync(office, owed));
        play.Borrowers.Add(borrower);

        Task<bool> IsTakenAsync(Office office, decimal balance, Caller by) =>
            Office.IsAcceptedAsync(() => SendAsync(office, balance, by));

        async Task<LoanKey> ImportAsync(Office office, decimal balance)
        {
            await IsTakenAsync(office, balance, office.Admin);
            return await SendAsync(office, balance, office.Second);
        }

        async Task<LoanKey> SendAsync(Office office, decimal balance, Caller by)
        {
            var (person, today) = (borrower.Person[office], play.Today);

            // Every second borrower has signed an instalment that leaves a large last one.
            var instalment = owed % 200 == 0 ? $"{Math.Floor(balance / 14)}" : "";
            var list =
                "Phone,Loan amount,Date issued,Term,Principal balance,Interest owed,Next due date,Instalment amount\n"
                + $"{person.Phone},12000,{today.AddDays(-45):O},12,{balance},0,{today.AddDays(6):O},{instalment}";
            var answer = await SendListAsync(office, list, today, by);
            var loans = await office.AskAsync(new ListLoans(BorrowerId: person.Id, Status: LoanStatus.Disbursed));
            Assert.True(loans.Edges.Any(), System.Text.Json.JsonSerializer.Serialize(answer.Rows));
            return loans.Edges[0].Node.Key;
        }
    }

    public static async Task<ImportAnswer> SendListAsync(Office office, string csv, DateOnly on, Caller by)
    {
        using var list = new MemoryStream(Encoding.UTF8.GetBytes(csv));
        using var turn = new SemaphoreSlim(1);
        var form = ImportForm.Of(_ => null) with { IsDryRun = false, ProjectKey = office.Project, On = on };
        return await office.Host.Gate.HandleFileAsync(by, LoanImport.Use,
            call => call.Get<LoanImport>().RunAsync(by, new(list, turn, Timeout.InfiniteTimeSpan, default), form));
    }

    /// <summary>A new member signs a loan, and the first admin orders its payout. Null if money is short.</summary>
    public static async Task<(Borrower, Dictionary<Office, PaymentKey>, decimal)?> OrderPayoutAsync(
        Play play, PaymentRail rail, int? instalments = null)
    {
        var amount = play.Dice.Hundreds(30, 200);
        // M-Pesa moves only whole shillings, and the tax on the fee of other amounts has cents.
        if (rail == PaymentRail.MobileMoney)
            amount -= amount % 500;
        var duration = instalments ?? play.Dice.Pick(3, 4, 6, 12);
        if (await FreeAsync(play) < amount)
            return null;
        if (await FreeAsync(play.Careless) < amount)
            await play.Careless.CorrectAsync();
        if (!await TermsMoves.AllowAsync(play, amount, isLoan: true))
            return null;
        var borrower = await JoinAsync(play);
        play.Tell($"{borrower.Name} borrows {amount:N2} for {duration} instalments, by {rail}.");
        borrower.Loan = await play.BothAsync(office => SignAsync(office, borrower, amount, duration, rail));
        play.Borrowers.Add(borrower);
        var payouts = await play.BothAsync(
            async office => (await office.DoAsync(new AddDisbursement(borrower.Loan[office]))).Key);
        borrower.PaidOut = (await play.Careful.LoanAsync(borrower)).PayoutAmount.Units();
        borrower.Pocket.Get(borrower.PaidOut, play.Today);
        return (borrower, payouts, borrower.PaidOut);
    }

    public static Task CancelAsync(Play play, Borrower borrower)
    {
        play.Tell("  The payout is given up, and the loan is cancelled.");
        borrower.PaidOut = 0;
        borrower.Pocket.Clear();
        return play.BothAsync(office => office.DecideInInboxAsync(new CancelLoan(borrower.Loan[office], "Not needed")));
    }

    /// <summary>What an approval in the careful office would find. The debt for costs is repaid before it.</summary>
    public static async Task<decimal> FreeAsync(Play play, ProjectKey? project = null)
    {
        await play.BothAsync(office => office.Host.Gate.Get<ICostRepayment>().RepayAsync(office.Tenant));
        return await FreeAsync(play.Careful, project);
    }

    public static async Task<decimal> FreeAsync(Office office, ProjectKey? project = null) =>
        (await office.AskAsync(new GetFunding(project ?? office.Project)))!.Available.Units();

    public static async Task<Borrower> JoinAsync(Play play, Agent? agent = null)
    {
        agent ??= play.Dice.Pick(Agent.First, Agent.First, Agent.Second);
        var name = $"Member {play.Borrowers.Count + 1}";
        var person = await play.BothAsync(office => office.RegisterAsync(name, agent: agent));
        return new(name, play.Dice.Next(), person) { Agent = agent };
    }

    public static async Task<LoanKey> SignAsync(
        Office office, Borrower borrower, decimal amount, int duration, PaymentRail rail, ProjectKey? offer = null,
        bool isTopUp = false, Func<LoanKey, Task>? decide = null)
    {
        var project = offer ?? office.Project;
        var person = borrower.Person[office];
        var agent = await office.AgentAsync(borrower.Agent);
        var to = new PayoutTo(rail, rail switch
        {
            PaymentRail.Cash => null,
            PaymentRail.Bank => "0110223344",
            PaymentRail.MobileMoney => person.Phone,
            _ => PayingOffice.WithChecksum(MemoryRail.AddressAt(borrower.Name, default, 0)),
        });
        await new Lender(office.Host.Gate, office.Tenant).IssueAsync(person);
        var key = (await (rail == PaymentRail.Cash ? ByAgentAsync() : InPersonAsync())).Key;
        await (decide?.Invoke(key) ?? office.DoAsync(new ApproveLoan(key)));
        var agreement = await office.AskAsync(new GetLoanAgreement(key), person.Caller);
        await office.DoAsync(new SignLoan(key, agreement!.Hash, Lender.Pin), person.Caller);
        return key;

        async Task<LoanView> ByAgentAsync()
        {
            var wish = new LoanWish { Amount = amount.Kes(), Duration = duration };
            var asked = await office.DoAsync(new RequestApplicationOtp(person.Id, project, wish), agent);
            return await office.DoAsync(
                new ApplyForBorrower(person.Id, asked.Key, await office.CodeAsync(borrower, asked.Key), to), agent);
        }

        async Task<LoanView> InPersonAsync()
        {
            var request = await office.DoAsync(new CreatePresentationRequest(project), person.Caller);
            var shown = await office.DoAsync(new CreateVCPresentation(request.Id), person.Caller);
            return await office.DoAsync(new ApplyForLoan(new()
            {
                ProjectKey = project,
                Amount = amount.Kes(),
                Duration = duration,
                RequestId = new(request.Id),
                Presentations = shown.Presentations,
                PayoutTo = to,
                IsTopUp = isTopUp,
            }), person.Caller);
        }
    }
}
