using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>Draws the terms of a loan, and what its borrower and admins do with it.</summary>
internal sealed class RandomLoan
{
    private static readonly Money Amount = Kesh("12000");

    private readonly LoanStories _story = new();
    private readonly Random _random;
    private readonly int _duration;
    private readonly LoanTerms _terms;
    private readonly DueDates? _dates;
    private readonly Import? _import;
    private int _payments;

    public RandomLoan(Random random)
    {
        _random = random;
        _duration = random.Next(1, 9);
        _terms = AnyTerms(_duration);
        _dates = OneIn(3) ? WithoutWeekends() : null;
        _import = OneIn(3) ? AnyImport() : null;
    }

    /// <summary>The loan on the day of its payout or import.</summary>
    public BookedLoan Begun(LoanStories story)
    {
        story.Clauses = new(NamesAuditor: false, HasSheets: false) { ExplainsPrepayment = _terms.GivesRebate() };
        return new(_import?.Opening.On ?? PaidOutOn)
        {
            Story = story,
            Loan = _import is null
                ? story.Lent(_terms, Amount.ToDecimalString(), _duration, PaidOutOn, _dates)
                : story.ImportedAboveCap(_import),
        };
    }

    /// <summary>What happens today. Each command is drawn for the loan as the one before has left it.</summary>
    public IEnumerable<ILoanCommand> Commands(BookedLoan books, int daysBetween) => Enumerable.Range(0, 2)
        .Select(_ => AnyCommand(books.Loan, books.Today, daysBetween))
        .OfType<ILoanCommand>();

    private LoanTerms AnyTerms(int duration)
    {
        var grace = OneIn(3) ? _random.Next(duration) : 0;
        return new()
        {
            Type = Any<LoanType>(),
            RepaymentModel = OneIn(5) ? Any<RepaymentModel>() : RepaymentModel.Fixed,
            InterestRate = RateE4.FromPercent(Pick(0, 12, 24, 36, 120)),
            DayCount = Pick(DayCount.Thirty360, DayCount.Actual365),
            PeriodUnit = Pick(PeriodUnit.Day, PeriodUnit.Week, PeriodUnit.Week, PeriodUnit.Month, PeriodUnit.Month),
            BulletInterest = Any<BulletInterest>(),
            GracePeriod = grace,
            GraceMode = Any<GraceMode>(),
            DisbursementFeeRate = RateE4.FromPercent(Pick(0, 2)),
            FeeMode = Any<FeeMode>(),
            CashBackRate = RateE4.FromPercent(Pick(0, 0, 2)),
            RiskDepositRate = RateE4.FromPercent(Pick(0, 0, 5)),
            CurrencyMultiple = Pick(1, 100),
            InstalmentMultiple = OneIn(4) ? 50_00 : null,
            Penalty = new()
            {
                LateFee = OneIn(3) ? null : Kesh(Pick("50", "400")),
                AfterDays = Pick(0, 3),
                InterestRate = RateE4.FromPercent(Pick(0, 24, 300)),
                Cap = RateE4.FromPercent(Pick(10, 100)),
            },
            ToleranceDays = Pick(0, 0, 2),
            ToleranceMinorUnits = Pick(0, 0, 5_00),
            PrepaymentMode = Any<PrepaymentMode>(),
            EarlySettlementRebate = Any<EarlySettlementRebate>(),
            TotalCostCap = RateE4.FromPercent(Pick(5, 20, 100, 100)),
            DefaultAfterDays = Pick(30, 90),
        };
    }

    private DueDates WithoutWeekends() => new DueDates
    {
        WorkingDays = new() { DueOnDayOff = Any<DueOnDayOff>(), DaysOff = [Weekday.Saturday, Weekday.Sunday] },
    }.For(_terms);

    /// <summary>A loan of which some instalments are left. The oldest of them may be late, or paid in part.</summary>
    private Import AnyImport()
    {
        var rows = RepaymentSchedule.Of(new(_terms.AfterPayout(), Amount, _duration), PaidOutOn).Rows;
        var left = rows[_random.Next(rows.Length)..];
        var next = left[0];
        var on = next.Period.FromOn.AddDays(_random.Next(1, 2 * next.Period.Days));
        var principal = next.BalanceAfter + next.Principal - next.CapitalisedInterest;
        var interest = left.Where(row => _terms.IsFixedPlan || row.DueOn <= on)
            .Aggregate(Kesh("0"), (sum, row) => sum + row.Interest);
        var paid = OneIn(3) ? Percent(next.Principal, 40) : Kesh("0");
        var penalty = Kesh(Pick("0", "0", "150"));
        var opening = new LoanOpening(on, principal - paid, interest, Kesh("0"), penalty, next.DueOn, left.Length)
        {
            Instalment = OneIn(4) ? Percent(next.Total, _random.Next(90, 110)) : null,
            MovesPeriods = _dates is { MovesPeriods: true },
        };
        var application = Application with { Amount = Amount, Duration = _duration, DueDates = _dates };
        return new(Id, _story.NextId, Admin, application, _terms, PaidOutOn, opening)
        {
            InterestPaid = OneIn(4) ? Kesh("500") : null,
        };
    }

    /// <summary>Null if nothing happens. Most instalments are paid when they are due.</summary>
    private ILoanCommand? AnyCommand(Loan loan, DateOnly today, int daysBetween)
    {
        var account = loan.Account!.AdvanceTo(today);
        if (account.Instalments.FirstOrDefault(row => row.PayBy == today && !row.IsSettled) is { } due && OneIn(2))
            return Repay(due.Outstanding - due.UnpaidPenalty, today);
        if (!OneIn(daysBetween))
            return null;
        var valueDate = OneIn(4) ? today.AddDays(-_random.Next(30)) : today;
        var next = account.Instalments.FirstOrDefault(row => !row.IsSettled) ?? account.Instalments[^1];
        return _random.Next(20) switch
        {
            < 4 => Repay(next.Total - next.Penalty, valueDate),
            < 8 => Repay(Percent(next.Total, _random.Next(1, 300)), valueDate),
            8 => Repay(account.PayoffOn(today), valueDate),
            9 => Repay(account.PayoffOn(today) - Kesh(Pick("1", "100", "900")), valueDate),
            10 or 11 => new ReverseRepayment(Id, _story.NextId, Admin, new($"p{_random.Next(_payments)}"), "bounced"),
            12 or 13 => _story.Correct(Waiver(valueDate), today),
            14 => _story.Correct(Pause(today), today),
            15 => Plan(),
            16 => WriteOff(today) with { ValueDate = valueDate },
            17 => new MoveDueDate(Id, _story.NextId, Admin, next.PayBy, next.PayBy.AddDays(2)),
            _ => _story.Correct(Undoing(account), today),
        };
    }

    private bool OneIn(int cases) => _random.Next(cases) == 0;

    private RegisterRepayment Repay(Money amount, DateOnly on) =>
        _story.Repay($"p{_payments++}", amount.ToDecimalString(), on);

    private ProposeWriteOff WriteOff(DateOnly today) => new(Id, _story.NextId, Admin, today, "died") { IsEarly = true };

    private LoanCorrection Waiver(DateOnly on) => new(CorrectionKind.Waive)
    {
        Charge = Any<WaivedCharge>(),
        Amount = Kesh(Pick("5", "50", "400")),
        ValueDate = on,
    };

    private LoanCorrection Pause(DateOnly today)
    {
        var fromOn = today.AddDays(-_random.Next(30));
        return new(CorrectionKind.Pause) { FromOn = fromOn, UntilOn = fromOn.AddDays(_random.Next(1, 40)) };
    }

    private ProposeReschedule Plan()
    {
        var duration = _random.Next(1, 7);
        return _story.Plan(AnyTerms(duration), duration);
    }

    private LoanCorrection Undoing(LoanAccount account) => account switch
    {
        { IsStopped: true } => new(CorrectionKind.UndoWriteOff),
        { Waivers: [.., var waiver] } => new(CorrectionKind.UndoWaiver) { Waiver = waiver.Number },
        { Pauses: [.., var pause] } => new(CorrectionKind.UndoPause) { FromOn = pause.FromOn, UntilOn = pause.UntilOn },
        _ => new(CorrectionKind.UndoPlan),
    };

    private static Money Percent(Money amount, int percent) => new(amount.MinorUnits * percent / 100, Kes);

    private T Any<T>() where T : struct, Enum => Pick(Enum.GetValues<T>());

    private T Pick<T>(params T[] choices) => choices[_random.Next(choices.Length)];
}
