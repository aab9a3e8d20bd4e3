using CsCheck;
using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using Growr.Actors.Tests.Support;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>Loans that ran before: what is owed is what the organization says, to the cent, and goes on from there.</summary>
public sealed class ImportedLoanTests
{
    private static readonly DateOnly On = new(2026, 1, 12);

    /// <summary>20,000.00 at 18 % over twelve months, five of them paid.</summary>
    internal static Import Declining(string nextDueOn = "2026-01-15", int left = 7) =>
        new(
            Id,
            new CommandId("import"),
            Admin,
            Application with
            {
                Amount = Kesh("20000.00"),
                Duration = 12,
                Reference = "L-0012",
            },
            new LoanTerms
            {
                Type = LoanType.Declining,
                InterestRate = RateE4.FromPercent(18),
                Penalty = Terms.Penalty,
                CashBackRate = RateE4.FromPercent(2),
            },
            new DateOnly(2025, 8, 15),
            new LoanOpening(
                On,
                Kesh("12000.00"),
                Kesh("162.50"),
                Kesh("0.00"),
                Kesh("5.00"),
                DateOnly.Parse(nextDueOn, null),
                left
            )
        );

    [Fact]
    public void A_loan_goes_on_with_what_is_owed_and_its_next_due_date()
    {
        var stories = new LoanStories();
        var loan = stories.Do(Loan.Empty(Id), Declining());
        var account = loan.Account!;
        Assert.Equal(LoanStatus.Disbursed, loan.Status);
        Assert.Equal(Kesh("12167.50"), account.PayoffOn(On));
        Assert.Equal((Kesh("12000.00"), 0), (account.OutstandingPrincipal, loan.DaysPastDue));
        var next = account.Instalments.First(one => !one.IsSettled);
        Assert.Equal((new DateOnly(2026, 1, 15), new DateOnly(2026, 7, 15)), (next.DueOn, account.EndsOn));
        // The instalment that the borrower knows, and the penalty.
        Assert.InRange(next.Outstanding.MinorUnits, 180_000, 190_000);
        stories.Unchanged(loan, Declining());
        Assert.Equal(Codes.Duplicate, stories.Refused(loan, Declining(left: 6)).Code);
    }

    [Fact]
    public void An_old_due_date_that_was_missed_stays_late()
    {
        var stories = new LoanStories();
        var loan = stories.Do(Loan.Empty(Id), Declining("2025-11-15", 9));
        Assert.Equal((58, Kesh("12167.50")), (loan.DaysPastDue, loan.Account!.PayoffOn(On)));
        Assert.Equal(2, loan.Account.Instalments.Count(one => one.DueOn < On && !one.IsSettled));
        loan = stories.Do(loan, stories.End(On.AddDays(1)));
        Assert.Equal(59, loan.DaysPastDue);
        // The late fees of before are in the balance: none is charged again.
        Assert.Equal(Kesh("5.00"), loan.Account!.Penalties);
        loan = stories.Do(loan, stories.Repay("arrears", "4000.00", On.AddDays(1)));
        Assert.Equal(0, loan.DaysPastDue);
    }

    [Fact]
    public void A_loan_that_was_late_too_long_is_in_default_at_once() =>
        Assert.Equal(LoanStatus.Defaulted, new LoanStories().Do(Loan.Empty(Id), Declining("2025-09-15", 11)).Status);

    [Fact]
    public void Money_counts_from_the_import_on_and_a_new_plan_takes_what_is_left()
    {
        var stories = new LoanStories();
        var loan = stories.Do(Loan.Empty(Id), Declining());
        Assert.Contains(
            "imported with its balance. Give 2026-01-12",
            stories.Refused(loan, stories.Repay("old", "100.00", On.AddDays(-1))).Message,
            StringComparison.Ordinal
        );
        Assert.Equal(
            Codes.IllegalState,
            stories
                .Refused(loan, new ReverseDisbursement(Id, stories.NextId, Admin, new PaymentKey(Id.Key), "wrong"))
                .Code
        );
        loan = stories.Replanned(loan, Terms with { Type = LoanType.Declining }, 10, On);
        Assert.Equal(
            (Kesh("12000.00"), Kesh("12167.50")),
            (loan.Account!.OutstandingPrincipal, loan.Account.PayoffOn(On))
        );
    }

    [Theory]
    [InlineData("20000.01", "0", "2026-01-15", 7, "principal: 20000.01 KES is owed of a loan of 20000.00 KES")]
    [InlineData("0", "0", "2026-01-15", 7, "balance: nothing is owed")]
    [InlineData("1", "-1", "2026-01-15", 7, "balance: amounts in KES")]
    [InlineData("1", "0", "2025-08-15", 7, "nextDueOn")]
    [InlineData("1", "0", "2026-01-15", 13, "instalmentsLeft: 1 to 12")]
    public void What_cannot_be_is_refused(string principal, string interest, string next, int left, string says)
    {
        var import = Declining(next, left);
        var opening = import.Opening with
        {
            Principal = Kesh(principal),
            Interest = Kesh(interest),
            Penalty = Kesh("0"),
        };
        Assert.Contains(
            says,
            new LoanStories().Refused(Loan.Empty(Id), import with { Opening = opening }).Message,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(LoanType.Flat)]
    [InlineData(LoanType.Declining)]
    [InlineData(LoanType.EqualPrincipal)]
    public void Arrears_stay_what_they_were_and_so_do_the_later_instalments(LoanType type)
    {
        // Of December's instalment, the fourth, 100.00 are unpaid.
        var (import, on) = (Declining("2025-12-15", 9), new DateOnly(2025, 12, 15));
        var terms = import.Terms with { Type = type };
        var later = RepaymentSchedule.Of(new LoanContract(terms, Kesh("20000.00"), 12), import.DisbursedOn).Rows[4..];
        var opening = import.Opening with
        {
            On = on,
            Principal = later.Aggregate(Kesh("100.00"), (sum, row) => sum + row.Principal),
            Interest = type == LoanType.Flat ? later.Aggregate(Kesh("0"), (sum, row) => sum + row.Interest) : Kesh("0"),
            Penalty = Kesh("0"),
        };
        var account = new LoanStories().Do(Loan.Empty(Id), import with { Terms = terms, Opening = opening }).Account!;
        Assert.Equal((Kesh("100.00"), opening.Total), (account.ArrearsOn(on.AddDays(1)).Total, account.PayoffOn(on)));
        Assert.All(account.Instalments[^8..].Zip(later), pair =>
            Assert.InRange((pair.Item1.Total - pair.Item2.Total).MinorUnits, -5, 5));
    }

    [Fact]
    public void Interest_that_was_added_to_the_balance_can_make_it_more_than_was_lent_up_to_the_cap()
    {
        var import = Declining();
        import = import with
        {
            Terms = import.Terms with
            {
                GracePeriod = 5,
                GraceMode = GraceMode.Capitalise,
                TotalCostCap = RateE4.FromPercent(10),
            },
            Opening = import.Opening with { Principal = Kesh("21500.00") },
        };
        var stories = new LoanStories();
        var loan = stories.ImportedAboveCap(import);
        Assert.Equal(Kesh("21667.50"), loan.Account!.PayoffOn(On));
        Assert.Equal(Kesh("22000.00"), loan.Account.Outstanding);
        var earlier = new LoanStories().WithEarlierBeginnings().ImportedAboveCap(import);
        Assert.Equal(Kesh("22000.00"), stories.Do(earlier, stories.End(On)).Account!.Outstanding);
        var trial = Decisions.EventsOf(Importing.Taken(Loan.Empty(Id), import, stories.Meta(import), isCapped: false));
        Assert.True(Assert.IsType<LoanEvents.LoanImported>(trial[0]).Outstanding > Kesh("22000.00"));
        Assert.Equal(Codes.Validation, stories.Refused(Loan.Empty(Id),
            import with { Opening = import.Opening with { Principal = Kesh("22000.01") } }).Code);
    }

    [Fact]
    public void Interest_that_was_paid_before_counts_towards_the_cap_also_with_a_new_plan()
    {
        // Four instalments have paid 1,060.60 of the cap of 1,600.00.
        var (stories, import) = (new LoanStories(), Declining());
        import = import with { Terms = import.Terms with { TotalCostCap = RateE4.FromPercent(8) } };
        var loan = stories.ImportedAboveCap(import);
        Assert.Equal(
            (Kesh("12167.50"), Kesh("12539.40")), (loan.Account!.PayoffOn(On), loan.Account.PayoffOn(On.AddYears(2))));
        loan = stories.ReplannedAboveCap(loan, Terms with { Type = LoanType.Declining }, 10, On);
        Assert.Equal(Kesh("12539.40"), loan.Account!.Outstanding);
    }

    [Theory]
    [InlineData(false, "15400.00")]
    [InlineData(true, "15440.00")]
    public void Interest_that_was_paid_before_leaves_less_for_late_fees_unless_an_earlier_release_imported(
        bool isEarlier, string payoff)
    {
        // The flat interest of 3,600.00 is the whole cap, and 1,200.00 of it are paid.
        var (stories, import) = (new LoanStories(), Declining(left: 8));
        if (isEarlier)
            stories.WithEarlierBeginnings().Storing<LoanEvents.LoanImported>(old => old with { CostBefore = null });
        var loan = stories.Do(Loan.Empty(Id), import with
        {
            Terms = import.Terms with { Type = LoanType.Flat, TotalCostCap = RateE4.FromPercent(18) },
            Opening = import.Opening with { Principal = Kesh("13000"), Interest = Kesh("2400"), Penalty = Kesh("0") },
        });
        Assert.Equal(Kesh(payoff), loan.Account!.PayoffOn(On.AddYears(2)));
    }

    [Theory]
    [InlineData(LoanType.Declining, "500", "2000", "16939.40", "0")]
    [InlineData(LoanType.Bullet, "900", "300", "18800", "1700")]
    [InlineData(LoanType.Bullet, "30000", "3000", "167.50", "0")]
    public void Listed_charges_that_were_paid_count_towards_the_caps_and_never_lower_the_balance(
        LoanType type, string interest, string penalties, string costLeft, string penaltiesLeft)
    {
        // The caps are 20,000.00 and 2,000.00, and the declining plan shows 1,060.60 of paid interest.
        var import = Declining(left: type == LoanType.Bullet ? 1 : 7);
        var account = new LoanStories().Do(Loan.Empty(Id), import with
        {
            Terms = import.Terms with { Type = type, BulletInterest = BulletInterest.AtEnd },
            InterestPaid = Kesh(interest),
            PenaltiesPaid = Kesh(penalties),
        }).Account!;
        Assert.Equal((Kesh(costLeft), Kesh(penaltiesLeft)), (account.Contract.CostMax, account.Contract.PenaltyMax));
        Assert.Equal(Kesh("12167.50"), account.PayoffOn(On));
    }

    [Fact]
    public void Two_admins_take_a_wrong_import_back_once_no_payment_counts_on_it()
    {
        var stories = new LoanStories();
        var loan =
            stories.Do(stories.Do(Loan.Empty(Id), Declining("2025-09-15", 11)), stories.Repay("p", "100.00", On));
        var back = stories.Correct(new(CorrectionKind.TakeBackImport), On);
        Assert.StartsWith("Payments are booked", stories.Refused(loan, back).Message, StringComparison.Ordinal);
        Assert.Equal(Codes.IllegalState, stories.Refused(new LoanStories().Disbursed, back).Code);
        loan = stories.Do(loan, new ReverseRepayment(Id, stories.NextId, Admin, PaymentKey.From("p"), "wrong loan"));
        var view = LoanViews.Of(stories.Agree(loan, back, On));
        Assert.Equal((LoanStatus.Cancelled, Kesh("0"), null), (view.Status, view.OutstandingAmount, view.Disbursement));
        Assert.All(
            BookedLoan.AllOf(loan, stories.Events, _ => (LedgerAccount.Bank, null)).SelectMany(one => one.Lines)
                .GroupBy(line => line.Account),
            lines => Assert.Equal(0, lines.Sum(line => line.Amount.MinorUnits)));
    }

    [Fact]
    public void What_an_imported_loan_has_earned_or_lost_before_is_an_opening_balance()
    {
        var (loan, import) = (new BookedLoan(On), Declining("2025-09-15", 11));
        Assert.True(loan.Try(import with { Opening = import.Opening with { Interest = Kesh("50.00") } }));
        Assert.Equal((50m, -50m, 0, 0), (loan.Of(LedgerAccount.Accrued), loan.Of(LedgerAccount.Suspended),
            loan.Of(LedgerAccount.Interest), loan.Of(LedgerAccount.Provisions)));
        Assert.Equal(-0.75m * loan.Of(LedgerAccount.Loans), loan.Of(LedgerAccount.Opening), 1);
    }

    private static readonly Gen<Import> Imports = Gen.Select(
        Gen.Select(
            Gen.Enum<LoanType>(),
            Gen.Long[0, 600_000],
            Gen.Int[1, 14],
            Gen.Long[100, 5_000_000],
            Gen.Enum<DayCount>(),
            Gen.Enum<PrepaymentMode>()
        ),
        Gen.Select(
            Gen.Enum<GraceMode>(),
            Gen.Int[0, 3],
            Gen.Enum<PeriodUnit>(),
            Gen.Bool,
            Gen.Bool.Select(one => one ? 1L : 50L)
        ),
        Gen.Select(
            Gen.Int[0, 100],
            Gen.Long[0, 400_000],
            Gen.Long[0, 5_000],
            Gen.Long[0, 90_000],
            Gen.Int[-400, 60],
            Gen.Int[1, 14]
        ),
        (loan, terms, owed) =>
        {
            var (type, rate, count, amount, dayCount, prepayment) = loan;
            Money Of(long minor) => new(minor, Kes);
            return new Import(
                Id,
                new CommandId("import"),
                Admin,
                Application with
                {
                    Amount = Of(amount),
                    Duration = count,
                },
                new LoanTerms
                {
                    Type = type,
                    InterestRate = new RateE4(rate),
                    DayCount = dayCount == DayCount.Actual364 ? DayCount.Actual365 : dayCount,
                    PrepaymentMode = prepayment,
                    GraceMode = terms.Item1,
                    GracePeriod = Math.Min(terms.Item2, count - 1),
                    PeriodUnit = terms.Item3,
                    CurrencyMultiple = terms.Item5,
                    RepaymentModel =
                        terms.Item4 && type == LoanType.Bullet ? RepaymentModel.AdHoc : RepaymentModel.Fixed,
                    BulletInterest = terms.Item4 ? BulletInterest.AtEnd : BulletInterest.EachPeriod,
                    Penalty = new PenaltyTerms
                    {
                        LateFee = Of(500),
                        AfterDays = 3,
                        InterestRate = RateE4.FromPercent(terms.Item4 ? 12 : 0),
                    },
                },
                On.AddDays(-500),
                new LoanOpening(
                    On,
                    Of(amount * owed.Item1 / 100),
                    Of(owed.Item2),
                    Of(owed.Item3),
                    Of(owed.Item4 + 1),
                    On.AddDays(owed.Item5),
                    Math.Min(owed.Item6, count)
                )
            );
        }
    );

    [Fact]
    public void What_is_owed_is_what_was_said_to_the_cent_for_every_kind_of_loan() =>
        Imports.ForAll(import =>
        {
            var (account, opening) = (Opened(import), import.Opening);
            // Interest that the plan will add to the balance is not owed yet, as with any loan.
            var toCome = account.Sum(one => one.CapitalisedInterest);
            Assert.Equal(
                (opening.Principal, opening.Fee, opening.Penalty),
                (
                    account.OutstandingPrincipal - toCome,
                    account.Sum(one => one.UnpaidFee),
                    account.Sum(one => one.UnpaidPenalty)
                )
            );
            Assert.Equal(opening.Total, account.PayoffOn(On));
            if (account.Terms.IsFixedPlan)
                Assert.Equal(opening.Total, account.Outstanding);
            Assert.Equal(Math.Max(0, On.DayNumber - opening.NextDueOn.DayNumber), account.ArrearsOn(On).DaysPastDue);
            Assert.All(account.Instalments, one =>
                Assert.False(one.UnpaidPrincipal.IsNegative || one.UnpaidInterest.IsNegative)
            );
            Assert.Equal(
                [.. Enumerable.Range(1, account.Instalments.Length)],
                account.Instalments.Select(one => one.Number)
            );
        });

    [Fact]
    public void It_goes_on_like_a_loan_that_began_here() =>
        Gen.Select(Imports, Gen.Select(Gen.Int[0, 500], Gen.Long[1, 900_000]).Array[0, 6])
            .ForAll(
                (import, payments) =>
                {
                    var account = payments
                        .Select(
                            (one, at) =>
                                new AccountFact.Repaid(
                                    On.AddDays(one.Item1),
                                    PaymentKey.From($"p{at}"),
                                    new Money(one.Item2, Kes)
                                )
                        )
                        .Aggregate(Opened(import).Recounted().WithoutPyramiding(), (one, fact) => one.Add(fact));
                    var paid = payments.Aggregate(Money.Zero(Kes), (sum, one) => sum + new Money(one.Item2, Kes));
                    var before = import.Application.Amount - import.Opening.Principal;
                    Assert.Equal(paid, account.Repaid - before + account.CreditBalance);
                    Assert.Equal(account.Commitment + account.Penalties, account.Repaid + account.Outstanding);
                    var on = account.AsOf.AddDays(40);
                    if (account.PayoffOn(on) is not { IsPositive: true } payoff)
                        return;
                    var settled = account.Add(new AccountFact.Repaid(on, PaymentKey.From("last"), payoff));
                    Assert.True(settled.IsRepaid, $"{settled.Outstanding} left");
                    Assert.Equal(Money.Zero(Kes), settled.CreditBalance);
                }
            );

    private static LoanAccount Opened(Import import)
    {
        var contract = Importing.ContractOf(import.Application, import.Terms, import.Opening);
        var isPartlyPaid = ImportedAccount.IsOldestPartlyPaid(contract, import.DisbursedOn, import.Opening);
        return LoanAccount.Open(
            ImportedAccount.WithCapsUsed(contract, import) with { KeepsInstalments = isPartlyPaid },
            import.DisbursedOn);
    }
}
