using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Simulation;

/// <summary>A borrower with guarantors does not pay for a long time. The offices look after it on each office day.
/// </summary>
internal static class GuaranteeMoves
{
    public const string Name = "Guarantor ";

    [Move]
    public static async Task LendAsync(Play play)
    {
        await play.Careless.CorrectAsync();
        await OpenProjectAsync(play);
        var amount = play.Dice.Hundreds(30, 100);
        if (await LendingMoves.FreeAsync(play, play.Careful.GuaranteedProject) < amount)
            return;
        var borrower = await LendingMoves.JoinAsync(play);
        var guarantors = new List<Guarantor>();
        foreach (var number in Enumerable.Range(1, play.Dice.Next(1, 4)))
            guarantors.Add(new(number, play.Dice.Hundreds(10, 30),
                await play.BothAsync(office => office.RegisterAsync($"{Name}{number}"))));
        play.Guarantors.AddRange(guarantors);
        if (play.Dice.Next(3) > 0)
            guarantors = await PledgeMoves.PledgeAsync(play, borrower, guarantors);
        await BorrowAsync(play, borrower, amount, guarantors, earlier: null);
    }

    private static async Task BorrowAsync(
        Play play, Borrower borrower, decimal amount, List<Guarantor> people, Borrower? earlier)
    {
        var guarantors = people.ConvertAll(person => new Guarantor(person.Number,
            person.Group is null ? person.Signed : Math.Ceiling(amount / people.Count), new(person.Person))
        {
            Group = person.Group,
        });
        play.Tell($"{borrower.Name} {(earlier is null ? "borrows" : "tops up with")} {amount:N2}, with guarantees of "
            + $"{string.Join(" and ", guarantors.Select(guarantor => $"{guarantor.Signed:N2}"))}.");
        borrower.Loan = await play.BothAsync(office => LendingMoves.SignAsync(office, borrower, amount, 6,
            PaymentRail.Bank, office.GuaranteedProject, isTopUp: earlier is not null,
            decide: loan => SecureAsync(office, loan, guarantors)));
        play.Borrowers.Add(borrower);
        borrower.IsReserved = true;
        borrower.Guarantors = guarantors;
        await play.BothAsync(office => TellAsync(office, borrower));
        var orders = await play.BothAsync(office => office.DoAsync(new AddDisbursement(borrower.Loan[office])));
        var settled = orders[play.Careful].Facts.Settles?.Amount.Units() ?? 0;
        earlier?.Settled = settled;
        borrower.PaidOut = (await play.Careful.LoanAsync(borrower)).PayoutAmount.Units() - settled;
        var slip = play.World.Pay(Purse.Bank, borrower.PaidOut, play.Today);
        earlier?.Pocket.Pay(settled, play.Today);
        borrower.Pocket.Get(slip.Amount, slip.On, settled);
        await play.BothAsync(office =>
            office.DoAsync(new ConfirmDisbursement(orders[office].Key, Proof: slip.Reference), office.Second));
        play.Later(Story.OfficeDayAfter(play.Today), () => VisitAsync(play, borrower, guarantors));
    }

    // The same members guarantee the new loan, and their guarantees of the old one end.
    private static async Task TopUpAsync(Play play, Borrower borrower, List<Guarantor> guarantors)
    {
        var loan = await play.Careful.LoanAsync(borrower);
        var amount = Math.Ceiling(loan.OutstandingAmount.Units() / 100) * 100 + 2_000;
        if (loan is not { Status: LoanStatus.Disbursed, GuarantorClaims: null, IsTopUp: false }
            || await LendingMoves.FreeAsync(play, loan.ProjectKey) < amount)
            return;
        var again = new Borrower($"{borrower.Name}b", borrower.Number, borrower.Person) { Agent = borrower.Agent };
        await BorrowAsync(play, again, amount, guarantors, borrower);
        if ((await SecurityAsync(play.Careful, borrower)).Guarantees.Any(old => old.Figures.Exposure.IsPositive))
            throw new FailedCheckException("a top-up", $"the guarantors of {borrower.Name} are still liable");
    }

    private static async Task OpenProjectAsync(Play play)
    {
        if (play.Careful.GuaranteedProject is not null)
            return;
        var terms = OfficeMoves.AnyTerms(play.Dice) with { PeriodUnit = PeriodUnit.Week, GracePeriod = 0 };
        var capital = play.World.Receive(Purse.Bank, 30_000, play.Today);
        play.Tell($"A project with guarantors has {capital.Amount:N2}. It lends {OfficeMoves.InWords(terms)}.");
        await play.BothAsync(async office => office.GuaranteedProject =
            await OfficeMoves.OpenAsync(office, "Tailors", terms, capital, new(1, RateE4.Zero)));
        await play.BothAsync(office => office.DoAsync(new SetGuaranteeLimit(40_000m.Kes())));
    }

    private static async Task SecureAsync(Office office, LoanKey loan, List<Guarantor> guarantors)
    {
        // The application has taken the pledges, and each office has given them other numbers.
        var members = guarantors.ToDictionary(one => one.Person[office].Id, one => one.Person[office]);
        foreach (var taken in (await office.AskAsync(new GetLoanSecurity(loan)))!.Guarantees)
            guarantors[taken.Number - 1].Person[office] = members[taken.Guarantor!.Id];
        foreach (var (number, amount, accounts) in guarantors.Where(guarantor => guarantor.Group is null))
        {
            var person = accounts[office];
            await office.DoAsync(new NameGuarantor(loan, person.Phone, amount.Kes()));
            var paper = await office.AskAsync(new GetGuaranteePaper(loan, number), person.Caller);
            await office.DoAsync(new SignGuarantee(loan, number, paper!.Hash, Lender.Pin), person.Caller);
        }
        await office.DoAsync(new ApproveLoan(loan));
    }

    // The checks of a day cost more than its moves, so several things happen at one visit.
    private static async Task VisitAsync(Play play, Borrower borrower, List<Guarantor> guarantors)
    {
        await CheckAsync();
        await play.BothAsync(office => TellAsync(office, borrower));
        await DemandAsync(play, borrower);
        if (guarantors is [{ Group: null }, ..] and { Count: < 5 } && play.Dice.Next(3) == 0)
            await SecurityMoves.JoinAsync(play, borrower, guarantors);
        await EnterPayoutAgainAsync(play, borrower);
        var all = (await SecurityAsync(play.Careful, borrower)).Guarantees;
        if (guarantors[0].Group is not null && all.Any(one => one.Figures.Due.IsPositive) && play.Dice.Next(4) > 0)
            await PledgeMoves.MeetAsync(play, borrower, guarantors);
        else if (all.All(one => !(one.Figures.DueSince < play.Today)) && play.Dice.Next(16) == 0)
            await TopUpAsync(play, borrower, guarantors);
        else if (borrower.Number % 2 == 0 && all[0] is { WasDemanded: false, Figures.Paid.IsZero: true } unasked)
            await HelpAsync(play, borrower, guarantors[0], Math.Floor(unasked.Figures.Payable.Units() / 2));
        for (var turn = 0; turn < TurnsPerVisit && all.Any(one => one.WasDemanded); turn++)
        {
            await CheckAsync();
            var guarantor = play.Dice.Pick([.. guarantors]);
            var guarantee = (await SecurityAsync(play.Careful, borrower)).Guarantees[guarantor.Number - 1];
            if (guarantee.Figures.Refund.IsPositive)
                await RefundAsync(play, borrower, guarantor, guarantee.Figures);
            else if (guarantee.Figures.OwedBack.IsPositive && play.Dice.Next(3) == 0)
                await WriteOffRefundAsync(play, borrower, guarantor, guarantee.Figures.OwedBack);
            else if (guarantee.Figures.Due.IsPositive && play.Dice.Next(8) == 0)
                await GuarantorsMoneyMoves.PayWithSavingsAsync(play, borrower, guarantor, guarantee.Figures.Due);
            else if (guarantee.Figures.Due.IsPositive && play.Dice.Next(4) > 0)
                await PayAsync(play, borrower, guarantor, guarantee.Figures.Due.Units(), play.Dice.Next(2) == 0);
            else if (guarantee.WasDemanded)
                await TurnAsync(play, borrower, guarantor, guarantee);
        }
        await CheckAsync();
        play.Later(Story.OfficeDayAfter(play.Today), () => VisitAsync(play, borrower, guarantors));

        // A payment that was entered wrongly would end the guarantees for good after 30 days, so it is corrected first.
        async Task CheckAsync()
        {
            await play.Careless.CorrectAsync();
            await play.BothAsync(office => GuaranteeCheck.RunAsync(play, office, borrower, guarantors));
        }
    }

    private static async Task TellAsync(Office office, Borrower borrower)
    {
        foreach (var guarantee in (await SecurityAsync(office, borrower)).Guarantees)
            if (guarantee.Untold is { } untold)
                await office.DoAsync(new NoteGuarantorTold(guarantee.LoanKey, guarantee.Number, untold.News));
    }

    // A mistake can delay the careless office's warning, and the careful one then waits for it.
    private static async Task DemandAsync(Play play, Borrower borrower)
    {
        var parts = await play.BothAsync(async office =>
            (await SecurityAsync(office, borrower)).Guarantees.Select(one => one.Figures.Demandable.Units()).ToList());
        if (parts[play.Careful].Sum() == 0 || !parts[play.Careful].SequenceEqual(parts[play.Careless]))
            return;
        play.Tell($"Two admins ask the guarantors of {borrower.Name} for {parts[play.Careful].Sum():N2}.");
        await DecideAsync(play, borrower, loan => new DemandGuarantees(loan, "Does not answer"));
    }

    // What the guarantors were told and asked must outlast the correction.
    private static async Task EnterPayoutAgainAsync(Play play, Borrower borrower)
    {
        var office = play.Careless;
        var loan = await office.LoanAsync(borrower);
        if (loan is not { Status: LoanStatus.Disbursed, IsTopUp: false, Payments: [], Disbursement: { } payout }
            || payout.On < play.FirstOpenDay
            || !(await SecurityAsync(office, borrower)).Guarantees.Any(one => one.WasDemanded))
            return;
        play.Tell($"The careless office reverses the payout of {borrower.Name}, and enters it again.");
        var proof = (await office.Host.Gate.Node.Payments.Find(office.Tenant, payout.PaymentKey))!.Proof;
        await RepaymentMoves.ReverseAsync(office, payout.PaymentKey);
        var again = await office.DoAsync(new AddDisbursement(loan.Key, payout.On));
        await MishapMoves.ConfirmAsync(office, again.Key, new(borrower.PaidOut, payout.On, proof!));
    }

    private static Task HelpAsync(Play play, Borrower borrower, Guarantor guarantor, decimal amount) =>
        amount > 0 ? PayAsync(play, borrower, guarantor, amount, isCash: true) : Task.CompletedTask;

    private static async Task PayAsync(Play play, Borrower borrower, Guarantor guarantor, decimal amount, bool isCash)
    {
        var slip = play.World.Receive(isCash ? borrower.Agent.Bag : Purse.Bank, amount, play.Today);
        play.Tell($"Guarantor {guarantor.Number} pays {amount:N2} for {borrower.Name}.");
        guarantor.Pocket.Pay(amount, play.Today);
        if (isCash)
            await play.BothAsync(CollectAsync);
        else
            guarantor.Transfers.Push((slip, await play.EnterAsync(slip, EnterAsync, RepaymentMoves.ReverseAsync)));

        // A slip that is mixed up counts as the borrower's own payment.
        async Task<PaymentKey> EnterAsync(Office office, Slip typed)
        {
            var entry = new AddRepayment(borrower.Loan[office], typed.Amount.Kes(), PaymentRail.Bank, typed.Reference,
                typed.On, IsSeparate: true, Guarantee: typed.IsMisplaced ? null : guarantor.Number);
            // A clerk who is refused more than the guarantor has signed reads the slip again.
            var tooMuch = typed.Amount > amount ? await office.TryAsync(entry) : null;
            return (tooMuch ?? await office.DoAsync(entry with { Amount = Math.Min(typed.Amount, amount).Kes() })).Key;
        }

        async Task CollectAsync(Office office)
        {
            var agent = await office.AgentAsync(borrower.Agent);
            var cash = await office.DoAsync(
                new RequestPaymentCode(borrower.Loan[office], amount.Kes(), Guarantee: guarantor.Number), agent);
            var codes = await office.AskAsync(new ListMyCodes(), guarantor.Person[office].Caller);
            await office.DoAsync(new ConfirmRepayment(cash.Key, Assert.Single(codes).Code), agent);
        }
    }

    private static async Task RefundAsync(Play play, Borrower borrower, Guarantor guarantor, GuaranteeFigures figures)
    {
        var amount = figures.Refund;
        if (figures.Due.IsZero && play.Dice.Next(4) == 0
            && await GuarantorsMoneyMoves.RepayOwnLoanAsync(play, borrower, guarantor, amount))
            return;
        var slip = play.World.Pay(Purse.Bank, amount.Units(), play.Today);
        play.Tell($"Guarantor {guarantor.Number} of {borrower.Name} gets {slip.Amount:N2} back.");
        guarantor.Pocket.Get(slip.Amount, slip.On);
        await play.BothAsync(async office =>
        {
            var refund = await office.DoAsync(new AddReturn(
                borrower.Loan[office], PaymentDirection.Refund, amount, Guarantee: guarantor.Number, IsTransfer: true));
            await office.DoAsync(new ConfirmReturn(refund.Key, Proof: slip.Reference), office.Second);
        });
    }

    private static Task WriteOffRefundAsync(Play play, Borrower borrower, Guarantor guarantor, Money amount)
    {
        play.Tell($"Two admins give up the {amount.Units():N2} that guarantor {guarantor.Number} owes back.");
        guarantor.WrittenOff += amount.Units();
        return DecideAsync(play, borrower, key => new ReleaseGuarantor(key, guarantor.Number, "Died", amount));
    }

    private static async Task TurnAsync(Play play, Borrower borrower, Guarantor guarantor, GuaranteeShown guarantee)
    {
        var loan = await play.Careful.LoanAsync(borrower);
        var claim = guarantee.Figures.Claim;
        var owed = Math.Ceiling((loan.OutstandingAmount + loan.OwedToGuarantors()).Units());
        switch (play.Dice.Next(8))
        {
            case < 3 when owed > 0:
                await RepaymentMoves.TransferAsync(play, borrower, play.Dice.Pick(owed, owed, Math.Ceiling(owed / 2)));
                break;
            case 3 when borrower.Settled == 0 && borrower.Transfers.TryPop(out var transfer):
                await BounceAsync(play, borrower.Pocket, transfer.Slip, transfer.Key);
                break;
            case 4 when guarantor.Transfers.TryPop(out var transfer):
                play.Tell($"A payment of guarantor {guarantor.Number} comes back"
                    + (guarantor.Refunded > 0 ? " after her refund." : "."));
                guarantor.WronglyRefunded += Math.Min(guarantor.Refunded, transfer.Slip.Amount);
                await BounceAsync(play, guarantor.Pocket, transfer.Slip, transfer.Key);
                break;
            case 5 when loan.IsRunning():
                play.Tell($"Two admins write off the guaranteed loan of {borrower.Name}.");
                await DecideAsync(play, borrower, key => new WriteOffLoan(key, "Gone", IsEarly: true));
                break;
            case 6 when guarantee.Status == GuaranteeStatus.Running:
                play.Tell($"Two admins release guarantor {guarantor.Number} of {borrower.Name}.");
                await DecideAsync(play, borrower, key => new ReleaseGuarantor(key, guarantor.Number, "Died"));
                break;
            case 7 when claim.IsPositive:
                play.Tell($"Guarantor {guarantor.Number} forgives {borrower.Name} {claim.Units():N2}.");
                guarantor.Forgiven += claim.Units();
                await play.BothAsync(office => office.DoAsync(
                    new EndGuaranteeClaim(borrower.Loan[office], guarantor.Number, claim, Lender.Pin),
                    guarantor.Person[office].Caller));
                break;
        }
    }

    private static Task BounceAsync(Play play, Pocket payer, Slip slip, Dictionary<Office, PaymentKey> keys)
    {
        play.Tell($"The {slip.Amount:N2} of {slip.On:O} bounce.");
        play.World.Bounce(slip, play.Today);
        payer.Bounce(slip, play.Today);
        return play.BothAsync(
            office => office.AgreeAsync(new ReversePayment(keys[office], "Bounced", false, play.Today)));
    }

    private static Task DecideAsync(Play play, Borrower borrower, Func<LoanKey, Command<LoanView>> change) =>
        play.BothAsync(office => ChangeMoves.DecideAsync(office, change(borrower.Loan[office])));

    private static async Task<LoanSecurity> SecurityAsync(Office office, Borrower borrower) =>
        (await office.AskAsync(new GetLoanSecurity(borrower.Loan[office])))!;

    private const int TurnsPerVisit = 4;
}
