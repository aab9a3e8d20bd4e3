using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Features.Accounting;
using Growr.Features.Funding;
using Growr.Features.Projects;
using Growr.Features.Reports;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Simulation;

/// <summary>The office opens, checks its entries, and closes months.</summary>
internal static class OfficeMoves
{
    public static async Task OpenAsync(Play play)
    {
        var terms = FirstTerms(play.Dice) with { Charges = play.HasCharges ? ChargeMoves.Usual : null };
        var slip = play.World.Receive(Purse.Bank, 150_000, play.Today);
        play.Tell($"The office opens with {slip.Amount:N2}. It lends {InWords(terms)}.");
        if (play.HasBranches)
            await play.BothAsync(BranchMoves.OpenAsync);
        await play.BothAsync(async office => office.Project = await OpenAsync(office, "Dairy goats", terms, slip));
    }

    public static async Task<ProjectKey> OpenAsync(
        Office office, string name, LoanTerms terms, Slip capital, RequiredSecurity? security = null)
    {
        var project = (await office.DoAsync(new CreateProject(new()
        {
            Name = name,
            IsPublic = true,
            StartDate = capital.On,
            EndDate = capital.On.AddYears(9),
            Amount = 9_000_000m.Kes(),
            EligibilityCriteria = Lender.Criteria,
            LoanMinDuration = 3,
            LoanMaxDuration = 36,
            LoanMinAmount = 1_000m.Kes(),
            LoanMaxAmount = 50_000m.Kes(),
            ApprovalMode = ApprovalMode.Manual,
            LoanTerms = terms,
            Security = security,
            DebtSharing = terms.RiskDepositRate.IsZero ? default : DebtSharing.Community,
        }))).Key;
        await office.DoAsync(new AddProjectFunding(project, CapitalMoves.Source("own", Tranche.Junior)));
        await office.DoAsync(new ActivateProject(project));
        await office.DoAsync(new Fund(project, new()
        {
            SourceId = "own",
            Amount = capital.Amount.Kes(),
            Proof = capital.Reference,
            ValueDate = capital.On,
        }));
        return project;
    }

    [Move(3)]
    public static Task CheckEntriesAsync(Play play) => play.Careless.CorrectAsync();

    [Move(0)]
    public static async Task CloseMonthAsync(Play play)
    {
        if (play.Careless is { Corrections.Count: > 0 } hasty
            && await hasty.TryAsync(new ProposeMonthClosing(play.FirstOpenDay)) is { } early)
            await hasty.DoAsync(new RejectMonthClosing(early.Id), hasty.Second);
        await play.Careless.CorrectAsync();
        await WorldCheck.StatementAsync(play, play.Careless);
        while (play.FirstOpenDay is var month && month.LastDay() < play.Today)
        {
            play.Tell($"{month:yyyy-MM} is closed.");
            var reports = await play.BothAsync(async office =>
            {
                FailedCheckException.ThrowIfAny("what waits",
                    (await office.AskAsync(new ListEntriesToApprove(month))).Edges.Select(edge => $"{edge.Node}"));
                var closing = await office.DoAsync(new ProposeMonthClosing(month));
                await office.DoAsync(new ConfirmMonthClosing(closing.Id), office.Second);
                return await office.ReportAsync(month.LastDay());
            });
            play.Closed[month] = await ClosedCheck.FilesAsync(play.Careless, month);
            WorldCheck.Accounts(play, reports[play.Careless], month.LastDay());
            TwinLaw.Accounts(play, reports);
            await TwinLaw.ExportsAsync(play, month, month.LastDay());
            await OneFigureCheck.ExportedAsync(play.Careless, month, reports[play.Careless]);
        }
    }

    [Move]
    public static async Task ChangeProvisionsAsync(Play play)
    {
        var (usual, rate) = (ProvisionTable.Kenya.Classes, RateE4.FromPercent(play.Dice.Next(1, 5)));
        var table = new ProvisionTable(usual.SetItem(0, usual[0] with { Rate = rate }), play.Dice.Next(1, 91));
        play.Tell($"Good loans get a provision of {rate} %, and suspense begins at {table.SuspendFromDays} days.");
        await play.BothAsync(office => office.AgreeAsync(new SetProvisionTable(table)));
    }

    [Move(0)]
    public static async Task WindUpAsync(Play play)
    {
        if (play.Dice.Next(3) > 0)
            return;
        await play.Careless.CorrectAsync();
        foreach (var borrower in play.Borrowers)
        {
            borrower.IsReserved = false;
            borrower.Paper = null;
        }
        while (await play.AnyLoanAsync(loan => loan.IsRunning()) is not null)
            await ChangeMoves.WriteOffAsync(play);
        await play.AloneAsync("close the project and accept its loss", CloseAsync);
        await (play.Careless.IsStrict ? CloseAsync(play.Careful) : play.BothAsync(CloseAsync));
        foreach (var borrower in play.Borrowers)
            await RepaymentMoves.ReturnAsync(
                play, borrower, PaymentDirection.DepositReturn, (await borrower.DepositAsync(play.Careful)).Kes());
        await CapitalMoves.RepayAsync(play);

        static Task CloseAsync(Office office) => office.DoAsync(new CloseProject(office.Project, "The end", true));
    }

    public static LoanTerms FirstTerms(Random dice) =>
        AnyTerms(dice) with { RiskDepositRate = RateE4.FromPercent(dice.Pick(0, 0, 5)) };

    public static LoanTerms AnyTerms(Random dice) => new()
    {
        Type = dice.Pick(LoanType.Flat, LoanType.Declining, LoanType.EqualPrincipal),
        InterestRate = RateE4.FromPercent(dice.Pick(12, 24, 36)),
        PeriodUnit = dice.Pick(PeriodUnit.Month, PeriodUnit.Month, PeriodUnit.Week),
        GracePeriod = dice.Pick(0, 0, 2),
        GraceMode = dice.Pick(GraceMode.InterestPaid, GraceMode.Defer, GraceMode.Capitalise),
        DisbursementFeeRate = RateE4.FromPercent(dice.Pick(0, 2)),
        FeeMode = dice.Pick(Enum.GetValues<FeeMode>()),
        CashBackRate = RateE4.FromPercent(dice.Pick(0, 1)),
        Penalty = new()
        {
            LateFee = 100m.Kes(),
            InterestRate = RateE4.FromPercent(dice.Pick(0, 12)),
            BounceFee = 200m.Kes(),
        },
        EarlySettlementRebate = dice.Pick(Enum.GetValues<EarlySettlementRebate>()),
        PrepaymentMode = dice.Pick(Enum.GetValues<PrepaymentMode>()),
        // The dearest of these terms, 36 % flat for 36 months with a financed fee, cost 111 %.
        TotalCostCap = RateE4.FromPercent(125),
    };

    public static string InWords(LoanTerms terms) =>
        $"{terms.Type} by the {terms.PeriodUnit} at {terms.InterestRate} %, grace {terms.GracePeriod} "
        + $"{terms.GraceMode}, fee {terms.DisbursementFeeRate} % {terms.FeeMode}, cash-back {terms.CashBackRate} %, "
        + $"late fee 100 and {terms.Penalty.InterestRate} %, deposit {terms.RiskDepositRate} %, "
        + $"rebate {terms.EarlySettlementRebate}, prepayment {terms.PrepaymentMode}, "
        + $"{terms.Charges?.Length ?? 0} charges";
}
