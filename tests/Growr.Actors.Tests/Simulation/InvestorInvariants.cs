using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Tests.Funding;
using Growr.Actors.Tests.Support;
using static Growr.Actors.Tests.Funding.FundingExamples;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Simulation;

/// <summary>What the investor's contract promises, whenever nothing is on its way.</summary>
internal sealed class InvestorInvariants(Random random, SimulatedNode node, SimulatedPeople people)
{
    // Each investor's yield and part are rounded to a cent.
    private const decimal CentsOff = 5;

    public void Check()
    {
        NoInvestorGetsMoreOrSoonerThanTheContractSays();
        var loans = people.Sums;
        var funds = node.State<FundingAccount>(Account)!
            .After(new FundingCommands.UseDeposits(Account, Next(), ActorId.System, loans.DepositsUsed, loans.On));
        loans = loans with { On = RepaymentPlan.LastDay(funds.View(), loans.On) };
        EveryShillingIsInExactlyOnePlace(funds, loans);
        ThePlanCanBePaidInAnyOrder(funds, loans);
    }

    /// <summary>Each refund against the rows before it, computed without the plan.</summary>
    private void NoInvestorGetsMoreOrSoonerThanTheContractSays()
    {
        var funds = FundingAccount.Empty(Account);
        foreach (var @event in node.Entities.Single(one => one.Key == Account).Value.Events.Cast<IFundingEvent>())
        {
            var row = (@event as FundingEvents.FundingAnnounced)?.Row ?? (@event as FundingEvents.FundingRepaid)?.Row;
            if (row is { PaymentType: FundingDirection.Outgoing, IsOutOfOrder: false }
                && funds.Rows.Find(row.Key) is null)
                KeepsTheContract(funds, row);
            if (@event is FundingEvents.RefundConfirmed confirmed)
                Assert.NotEqual(funds.OutOfOrder.Single(one => one.Row.Key == confirmed.FundingKey).ProposedBy,
                    confirmed.Meta.By);
            funds = funds.Apply(@event);
        }
    }

    private static void KeepsTheContract(FundingAccount before, FundingRow refund)
    {
        var standing = before.Rows.All.Where(one => one.Status != FundingRowStatus.Reverted).ToList();
        var day = standing.Select(one => one.Row.AssignedOn ?? one.Row.ValueDate).Append(refund.ValueDate).Max();
        var rows = standing.Where(one => one.Row.Reverts is null
            && (one.Status == FundingRowStatus.Confirmed || one.Row.PaymentType == FundingDirection.Outgoing))
                .Select(one => one.Row).ToList();
        var investors = rows.Where(row => row.Kind != FundingKind.Donation).GroupBy(row => row.IntentId).Select(own => (
            Intent: own.Key, own.First().Tranche,
            Principal: Math.Max(0, own.Where(row => row.Kind == FundingKind.Principal).Sum(Signed)),
            Yield: own.First().Tranche == Tranche.Junior ? 0 : Math.Max(0, own.Sum(Earned)))).ToList();
        var receiver = investors.Single(one => one.Intent == refund.IntentId);
        var tranche = investors.Where(one => one.Tranche == refund.Tranche).Sum(one => one.Principal);
        var ahead = investors.Sum(one =>
            one.Yield + (one.Tranche == refund.Tranche ? 0 : one.Tranche == Tranche.Senior ? one.Principal : 0));
        var cash = (before.Balance.Available + before.Balance.Income).MinorUnits;
        var isFirst = !rows.Exists(row => row is
        {
            PaymentType: FundingDirection.Outgoing,
            Kind: FundingKind.Principal
        } && row.Tranche == refund.Tranche);
        var isAllOwn = investors.TrueForAll(one =>
            one.Tranche == Tranche.Junior ? one.Intent is null : one.Principal + one.Yield < CentsOff);
        var max = refund switch
        {
            { Kind: FundingKind.Principal } =>
                Math.Min(receiver.Principal,
                    (cash - ahead) * (isFirst && tranche > 0 ? receiver.Principal / tranche : 1)),
            { Tranche: Tranche.Senior } => Math.Min(receiver.Yield, cash),
            _ when isAllOwn => cash,
            _ => cash - ahead - tranche - rows.Where(row => row.Kind == FundingKind.Donation).Sum(Signed),
        };
        Assert.True(refund.Amount.MinorUnits <= max + CentsOff,
            $"{refund.IntentId} got {refund.Amount} of {refund.Tranche} {refund.Kind}, and {max / 100:F2} was due.");

        static decimal Signed(FundingRow row) =>
            row.PaymentType == FundingDirection.Incoming ? row.Amount.MinorUnits : -row.Amount.MinorUnits;

        decimal Earned(FundingRow row) => row.Kind == FundingKind.Yield
            ? Signed(row)
            : Signed(row) * 0.08m * (day.DayNumber - (row.AssignedOn ?? row.ValueDate).DayNumber) / 360;
    }

    /// <summary>The money that payments and transfers have left in the bank, against everybody whose it is.</summary>
    private void EveryShillingIsInExactlyOnePlace(FundingAccount funds, LoanSums sums)
    {
        var states = node.Entities.Select(one => one.Value.State).ToList();
        var paid = states.OfType<Payment>().Where(payment => payment.Status == PaymentStatus.Confirmed)
            .Select(payment => payment.Facts!);
        var rows = funds.Rows.All.Where(one =>
            one is { Row.Reverts: null, Status: FundingRowStatus.Confirmed or FundingRowStatus.Unmatched }).ToList();
        var bank = Sum(paid, facts => facts.Direction == PaymentDirection.Repayment ? facts.Amount : -facts.Amount)
            + Sum(rows, one => one.Row.PaymentType == FundingDirection.Incoming ? one.Row.Amount : -one.Row.Amount);
        var ofOthers = Sum(rows.Where(one => one.Status == FundingRowStatus.Unmatched), one => one.Row.Amount)
            + Sum(states.OfType<Loan>().Where(loan => loan.Status == LoanStatus.Approved), loan =>
                loan.Contract!.Payout)
            + Sum(states.OfType<Loan>().Select(loan => loan.Account).OfType<LoanAccount>(), account =>
                account.CreditBalance)
            + Sum(RiskDeposits.Left(people.Positions, Shilling).Values, left => left)
            + Sum(funds.CashBacks.ByPayment.Values.Where(one => one.State == CashBackState.Held), one => one.Amount)
            + sums.CashBack;
        var plan = RepaymentPlan.Of(funds.View(), sums.On, sums);
        // When all junior capital has bounced, its yield is nobody's.
        var unowned = plan.Lines.Any(line => line.Tranche == Tranche.Junior && line.YieldNow.IsPositive)
            ? Kes(0) : plan.Waterfall.JuniorYield;
        Assert.True(unowned.IsZero || !funds.Capital!.Junior.IsPositive, $"{unowned} of yield is nobody's.");
        Assert.Equal(Money.Max(Kes(0), bank - ofOthers), Sum(plan.Lines, line => line.PrincipalNow + line.YieldNow)
            + plan.Donations + unowned);
    }

    private void ThePlanCanBePaidInAnyOrder(FundingAccount funds, LoanSums loans)
    {
        var open = new Queue<FundingCommands.Refund>(Due(funds).OrderBy(_ => random.Next()));
        for (var tries = open.Count * open.Count; open.TryDequeue(out var refund); tries--)
        {
            // Junior capital waits while it covers senior capital.
            if (tries > 0 && FundingAccountTests.Decide(funds,
                refund) is Decision<IFundingEvent>.Refused { Refusal.Code: Codes.LimitExceeded }) open.Enqueue(refund);
            else funds = funds.After(refund);
        }
        Assert.Empty(Due(funds));

        IEnumerable<FundingCommands.Refund> Due(FundingAccount account) => SimulatedInvestors.Due(account, loans, Next);
    }

    private static Money Sum<T>(IEnumerable<T> of, Func<T, Money> part) =>
        of.Aggregate(Kes(0), (sum, one) => sum + part(one));
}
