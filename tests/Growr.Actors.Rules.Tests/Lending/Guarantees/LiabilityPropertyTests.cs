using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.GuaranteeCommands;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

public sealed class LiabilityPropertyTests
{
    [Fact]
    public void Nobody_is_asked_for_more_than_she_signed_or_than_is_overdue_and_no_debt_is_collected_twice()
    {
        var seen = new Dictionary<string, int>();
        string[] rare = ["paid", "refunded", "recovered", "rescheduled", "revived", "topped up"];
        Worlds.Play(Depth.Pick(50, 500, 5_000), seed => Play(new(seed), seen),
            until: _ => rare.All(seen.ContainsKey), summary: () => string.Join(", ", seen));
    }

    [Fact]
    public void Whoever_pays_her_part_first_changes_no_other_part() => Worlds.Play(500, seed =>
    {
        var random = new Random(seed);
        var amounts = Enumerable.Range(0, random.Next(1, 6)).Select(_ => Kesh($"{random.Next(1, 60_000)}")).ToList();
        var all = Money.Max(Kesh("60000"), Sum(amounts));
        var stakes = amounts.ConvertAll(amount => new Stake(amount, all, Kesh("0")));
        var overdue = Kesh($"{random.Next(80_000)}");
        var parts = Liability.PartsOf(overdue, stakes);
        var first = random.Next(stakes.Count);
        stakes[first] = stakes[first] with { Paid = parts[first] };
        Assert.Equal(parts.SetItem(first, Kesh("0")), Liability.PartsOf(overdue - parts[first], stakes));
    });

    private static void Play(Random random, Dictionary<string, int> seen)
    {
        var terms = GuaranteedLoan.Declining with
        {
            Type = random.Next(2) == 0 ? LoanType.Flat : LoanType.Declining,
            EarlySettlementRebate = (EarlySettlementRebate)random.Next(3),
            Penalty = new()
            {
                LateFee = Kesh($"{random.Next(3) * 100}"),
                InterestRate = RateE4.FromPercent(random.Next(30)),
            },
        };
        var loan = new GuaranteedLoan(terms, new(1, RateE4.Zero));
        var signed = Enumerable.Range(0, random.Next(1, 5)).Select(_ => $"{random.Next(1_000, 45_000)}").ToList();
        signed.ForEach(amount => loan.By(amount));
        loan.Agreed().PaidOut().After(random.Next(30, 120));
        List<(long Offset, DateOnly On)> days = [(0, PaidOutOn)];
        for (var step = 0; step < 30; step++)
        {
            if (loan.After(random.Next(3) == 0 ? random.Next(30) : 0).Today > days[^1].On)
                days.Add((loan.Story.Events.Count(), loan.Today));
            Move(loan, random);
            Check(loan, signed.ConvertAll(Kesh));
        }
        CheckAccounts(loan, new([.. days], [], ProvisionTable.Kenya));
        foreach (var name in loan.Story.Events.Select(NameOf).OfType<string>().Distinct())
            seen[name] = seen.GetValueOrDefault(name) + 1;
    }

    private static void Move(GuaranteedLoan loan, Random random)
    {
        var anyone = loan[random.Next(loan.Loan.Guarantees.Count) + 1];
        var figures = anyone.Figures;
        var payments = loan.View.Payments;
        var waiver = new LoanCorrection(CorrectionKind.Waive) { Amount = Kesh("90") };
        loan.Try(random.Next(21) switch
        {
            < 3 => loan.Demand,
            < 7 => loan.Payment(figures.Due, anyone.Number),
            7 => loan.Payment(Kesh($"{random.Next(1, 6_000)}")) with { On = loan.Today.AddDays(-random.Next(40)) },
            8 => loan.Payment(loan.Payoff + Kesh($"{random.Next(2) * random.Next(20_000)}")),
            9 => loan.Payment(Kesh($"{random.Next(1, 20_000)}"), anyone.Number),
            < 12 when payments is not [] =>
                new ReverseRepayment(Id, loan.NextId, Admin, payments[random.Next(payments.Length)].PaymentKey, "no"),
            < 14 => loan.Refund(figures.Refund, anyone.Number),
            14 => loan.Refund(loan.View.CreditBalance, guarantee: null),
            15 => loan.Story.Plan(loan.View.Terms, random.Next(3, 24)),
            16 when loan.Loan.Account!.IsStopped => loan.Story.Correct(new(CorrectionKind.UndoWriteOff), loan.Today),
            16 => new ProposeWriteOff(Id, loan.NextId, Admin, loan.Today, "died") { IsEarly = true },
            17 => loan.Story.Correct(waiver with { Charge = (WaivedCharge)random.Next(3) }, loan.Today),
            18 => new EndClaim(Id, loan.NextId, Guaranteeing.Guarantor, anyone.Number, figures.Claim),
            19 => loan.Payment(loan.Payoff) with { TopUp = new(new("loan-2"), new("out-2"), null) },
            _ => random.Next(3) == 0 ? loan.Release(anyone.Number) : loan.Demand,
        });
        loan.Try(new ConfirmProposal(Id, loan.NextId, Other, loan.Today));
        foreach (var asked in loan.Security.Guarantees.Where(guarantee => guarantee.ToSign is not null))
            loan.Do(loan.Sign(asked.Number));
        loan.Try(loan.Story.SignPlan(loan.Loan, loan.Today));
        Assert.Null(loan.Loan.Proposal);
    }

    // It uses the loan's schedule and payments, and none of the rules for guarantees.
    private static void Check(GuaranteedLoan loan, List<Money> signed)
    {
        var view = loan.View;
        var guarantees = loan.Security.Guarantees;
        var overdue = Sum(view.Schedule.Where(line => line.Due < loan.Today || view.Status == LoanStatus.WrittenOff)
            .Select(line => line.Unpaid()));
        var asked = new List<Money>();
        var owedBack = Kesh("0");
        foreach (var (guarantee, amount) in guarantees.Zip(signed))
        {
            var figures = guarantee.Figures;
            var paid = Sum(Paid(view).Where(one => one.Guarantee == guarantee.Number).Select(one => one.Amount));
            var back = Sum(Back(view).Where(one => one.Guarantee == guarantee.Number).Select(one => one.Amount));
            var unearned = back - Money.Min(back, paid);
            var bounced = Sum(view.Payments.Where(one => one.IsReversed && one.Guarantee == guarantee.Number)
                .Select(one => one.Amount));
            var most = Money.Max(back, amount + Money.Min(back, bounced));
            Assert.True(figures.Due.IsZero || paid + figures.Due <= most, "More than she signed.");
            Assert.True(figures.Due <= figures.Exposure && figures.Exposure <= amount + unearned);
            Assert.True(figures.Refund.IsZero || back + figures.Refund <= paid, "More back than she paid.");
            asked.Add(figures.Due - unearned);
            owedBack += unearned;
            if (guarantee.Status != GuaranteeStatus.Running)
                Assert.True(figures.Exposure == unearned, "She is free.");
        }
        Assert.True(Sum(asked) <= overdue, "More than is overdue.");

        // All money beyond the debt is somebody's credit, and none of it is promised twice.
        var held = Sum(Paid(view).Select(one => one.Amount)) - Sum(Back(view).Select(one => one.Amount));
        var debt = Sum(view.Schedule.Select(line => line.Total()));
        Assert.Equal(debt - view.OutstandingAmount, held + owedBack - view.CreditBalance);
        var promised = Sum(guarantees.Select(guarantee => guarantee.Figures.Refund)) + view.OwnCredit();
        Assert.Equal(view.CreditBalance, promised);
    }

    private static void CheckAccounts(GuaranteedLoan loan, BookingCalendar calendar)
    {
        var stored = loan.Story.Events.Select((@event, offset) => ((long)offset, @event));
        var past = new PastLoan(Id, BookedEvent.Of(stored, calendar));
        Assert.Equal(LoanBalances.Of(loan.Loan, loan.Today), LoanBalances.Of(past.GoTo(loan.Today).State, loan.Today));
    }

    private static string? NameOf(ILoanEvent @event) => @event switch
    {
        LoanEvents.RepaymentRegistered { Guarantee: not null } => "paid",
        LoanEvents.RepaymentRegistered { TopUp: not null } => "topped up",
        LoanEvents.RecoveryReceived { Guarantee: not null } => "recovered",
        LoanEvents.MoneyReturned { Guarantee: not null } => "refunded",
        LoanEvents.RepaymentReversed { Guarantee: not null } => "bounced",
        LoanEvents.LoanRescheduled => "rescheduled",
        GuaranteeEvents.GuaranteeRevived => "revived",
        _ => null,
    };

    private static IEnumerable<LoanPayment> Paid(LoanView loan) => loan.Payments.Where(payment => !payment.IsReversed);

    private static IEnumerable<LoanReturn> Back(LoanView loan) => loan.Returns.Where(refund => !refund.IsReversed);

    private static Money Sum(IEnumerable<Money> amounts) => amounts.Aggregate(Kesh("0"), (sum, amount) => sum + amount);
}
