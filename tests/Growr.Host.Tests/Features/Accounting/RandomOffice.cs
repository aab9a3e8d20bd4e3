using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Features.Accounting;
using Growr.Features.Credentials;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Accounting;

/// <summary>
/// An office whose loans have random terms, amounts and days. Their fates take turns, so that every seed has them all.
/// </summary>
internal sealed class RandomOffice(Lender lender, Random random)
{
    private enum Fate { Lost, Overpays, Bounces, Late, Pays }

    private FundingKey? _lateCapital;

    public List<LoanKey> Loans { get; } = [];

    public SortedDictionary<string, int> Done { get; } = new(StringComparer.Ordinal);

    public async Task LendAsync(DateOnly today)
    {
        var (member, project) = (await lender.BorrowerAsync(), await ProjectAsync(today));
        var request = await lender.DoAsync(new CreatePresentationRequest(project), member.Caller);
        var loan = await lender.DoAsync(new ApplyForLoan(new()
        {
            ProjectKey = project,
            Amount = Kes($"{random.Next(50, 500) * 100}"),
            Duration = random.Next(5, 13),
            RequestId = new(request.Id),
            Presentations = (await lender.DoAsync(new CreateVCPresentation(request.Id), member.Caller)).Presentations,
            PayoutTo = new(PaymentRail.MobileMoney, member.Phone),
        }), member.Caller);
        var agreement = await lender.AskAsync(new GetLoanAgreement(loan.Key), member.Caller);
        await lender.DoAsync(new SignLoan(loan.Key, agreement!.Hash, Pin), member.Caller);
        var payout = await lender.DoAsync(new AddDisbursement(loan.Key));
        await lender.DoAsync(new ConfirmDisbursement(payout.Key, Proof: Ids.NewRandom()), lender.SecondAdmin);
        Loans.Add(loan.Key);
        Count("loans");
    }

    public async Task WorkAsync(DateOnly today)
    {
        foreach (var (at, key) in Loans.Index())
            await WorkAsync(await lender.LoanAsync(key), (Fate)(at % 5), today);
    }

    /// <summary>Enters capital and cash for a closed day, and changes the table.</summary>
    public async Task DisturbAsync(DateOnly closed)
    {
        if (_lateCapital is { } earlier && random.Next(2) == 0)
            await lender.DoAsync(new RevertFunding(lender.Project, earlier, "bounced"));
        _lateCapital = (await FundAsync(lender.Project, closed)).Row.Key;
        await lender.DoAsync(new WithdrawCash(Kes("500"), Ids.NewRandom(), closed));
        var usual = ProvisionTable.Kenya.Classes;
        await lender.DoAsync(new SetProvisionTable(
            new(usual.SetItem(0, usual[0] with { Rate = new(random.Next(50_000)) }), random.Next(1, 91))));
        Count("changed tables");
    }

    private async Task WorkAsync(LoanView loan, Fate fate, DateOnly today)
    {
        if (loan.CreditBalance.IsPositive && random.Next(2) == 0)
        {
            var refund = await lender.DoAsync(new AddReturn(loan.Key, PaymentDirection.Refund, loan.CreditBalance));
            await lender.DoAsync(new ConfirmReturn(refund.Key, Proof: Ids.NewRandom()), lender.SecondAdmin);
            Count("refunds");
        }
        else if (loan.Status == LoanStatus.WrittenOff)
            await PayAsync(loan, Kes($"{random.Next(1, 300)}"), today, "recoveries");
        else if (fate == Fate.Lost && loan.DaysPastDue > loan.Terms.WriteOffAfterDays)
            await AgreeAsync(await lender.DoAsync(new WriteOffLoan(loan.Key, "moved away")), "write-offs");
        else if (fate == Fate.Lost || loan.AmountDue is not { IsPositive: true } due)
            return;
        else if (fate == Fate.Overpays && !loan.Payments.IsEmpty)
            await PayAsync(loan, loan.OutstandingAmount + Kes($"{random.Next(1, 900)}"), today, "overpayments");
        else if (fate == Fate.Bounces && loan.Payments is [{ IsReversed: false } first, _, ..])
        {
            await lender.DoAsync(new ReversePayment(first.PaymentKey, "bounced"));
            await lender.DoAsync(new ReversePayment(first.PaymentKey, "bounced"), lender.SecondAdmin);
            Count("reversals");
        }
        else if (fate != Fate.Late)
            await PayAsync(loan, due, today, "repayments");
        else if (loan.DaysPastDue > 35 && loan.Waived is null)
            await AgreeAsync(await lender.DoAsync(new WaiveCharges(loan.Key, WaivedCharge.Interest, Kes("9"), "ill")),
                "waivers");
        else if (loan.DaysPastDue > 35)
            await PayAsync(loan, loan.NextDue!.Amount, loan.NextDue.On, "back-dated payments");
    }

    private async Task PayAsync(LoanView loan, Money amount, DateOnly on, string kind)
    {
        var paid = await lender.DoAsync(new AddRepayment(loan.Key, amount, PaymentRail.Bank, Ids.NewRandom(), on));
        Assert.Equal(PaymentStatus.Confirmed, paid.Status);
        Count(kind);
    }

    private async Task AgreeAsync(LoanView loan, string kind)
    {
        await lender.DoAsync(new ConfirmLoanChange(loan.Key, loan.Proposal!.Number), lender.SecondAdmin);
        Count(kind);
    }

    private async Task<ProjectKey> ProjectAsync(DateOnly today)
    {
        var usual = (await lender.AskAsync(new GetProject(lender.Project)))!.Offer;
        var terms = new LoanTerms
        {
            Type = (LoanType)random.Next(3),
            InterestRate = RateE4.FromPercent(random.Next(12, 37)),
            GracePeriod = Loans.Count == 1 ? 2 : random.Next(2),
            GraceMode = Loans.Count == 1 ? GraceMode.Capitalise : (GraceMode)random.Next(4),
            DisbursementFeeRate = RateE4.FromPercent(random.Next(3)),
            FeeMode = (FeeMode)random.Next(3),
            Penalty = new() { LateFee = Kes("100"), AfterDays = 5 },
        };
        var offer = usual with { Name = $"Offer {Loans.Count}", StartDate = today, LoanTerms = terms };
        var key = (await lender.DoAsync(new CreateProject(offer))).Key;
        await lender.DoAsync(new AddProjectFunding(key, new()
        {
            Id = "own",
            Type = FundingType.Bank,
            NetworkName = FundingNetwork.Bank,
            TokenName = "KES",
            Tranche = Tranche.Junior,
            FundingMinAmount = Kes("100"),
            FundingMaxAmount = Kes("100000"),
        }));
        await lender.DoAsync(new ActivateProject(key));
        await FundAsync(key, today);
        return key;
    }

    private Task<FundingRowView> FundAsync(ProjectKey project, DateOnly on) => lender.DoAsync(
        new Fund(project, new() { SourceId = "own", Amount = Kes("60000"), Proof = Ids.NewRandom(), ValueDate = on }));

    private void Count(string kind) => Done[kind] = Done.GetValueOrDefault(kind) + 1;
}
