using System.Globalization;
using System.Text.RegularExpressions;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Features.Documents;
using Growr.Node.Documents;

namespace Growr.Host.Tests.Features.Documents;

/// <summary>The agreement in plain words: its figures add up, and it says what a borrower must know.</summary>
public sealed class PlainAgreementTests
{
    private static readonly DateOnly On = new(2026, 3, 1);

    private static readonly Money Fifty = DocumentSamples.Shillings(50_00);

    private static readonly LoanTerms Bare = new() { Type = LoanType.Declining, InterestRate = RateE4.FromPercent(18) };

    private static readonly LoanTerms WithFee = Bare with { DisbursementFeeRate = RateE4.FromPercent(2) };

    [Fact]
    public void Signed_agreements_keep_their_bytes() =>
        Assert.Equal("ea427d3f4fec7ebfb9daaa8d55ab9349", Agreement(DocumentSamples.Loan(12)).Hash[..32]);

    [Fact]
    public void Those_with_further_letters_keep_theirs() =>
        Assert.Equal("61ea86534b6be38bb18c117c409354cb", Agreement(DocumentSamples.Loan(12), "تعاونية, किसान समूह").Hash[..32]);

    /// <summary>What others got wrong: totals without the fee or the deposit, and rounding that nobody pays.</summary>
    [Fact]
    public void The_figures_add_up_whatever_the_loan()
    {
        foreach (var terms in AllTerms())
        {
            var words = new LoanInWords(new LoanContract(terms, DocumentSamples.Shillings(20_000_00), 6), On);
            var facts = words.Facts().ToDictionary(fact => fact.Name, fact => Amount(fact.Value));
            var (rows, deposit) = (words.TableRows(), facts.GetValueOrDefault("Deposit"));
            Assert.Equal(facts["You pay back"], facts["You get"] + facts["It costs you"]);
            Assert.Equal(facts["You pay back"] + deposit, Amount(rows[^1][1]));
            Assert.Equal(Amount(rows[^1][1]), rows.SkipLast(1).Sum(row => Amount(row[1])));
            Assert.Equal(0, Amount(rows[^2][^1]));
            Assert.All(rows, row => Assert.Equal(Amount(row[1]), row.Skip(2).Take(row.Count - 3).Sum(Amount)));
        }
    }

    [Fact]
    public void There_is_no_code_no_empty_amount_and_no_rate_without_its_time()
    {
        var codes = new Regex($@"\b({string.Join('|', Codes().Select(Regex.Escape))})\b");
        foreach (var terms in AllTerms())
        {
            var text = Read(DocumentSamples.Loan(6) with { Terms = terms });
            Assert.DoesNotMatch(codes, text);
            Assert.DoesNotMatch(@"\b0(\.00)? KES", text);
            Assert.DoesNotMatch("%(?! a year)", text);
        }
    }

    [Fact]
    public void What_does_not_apply_is_left_out()
    {
        var text = Read(DocumentSamples.Loan(6) with { Terms = Bare with { InterestRate = RateE4.Zero } });
        foreach (var word in (string[])["%", "late fee", "fee of", "eposit", "Interest", "get back", "day off"])
            Assert.DoesNotContain(word, text, StringComparison.Ordinal);
        Assert.Contains("It costs you Nothing: you pay back what you got", text, StringComparison.Ordinal);
        Assert.Contains("Being late does not cost extra.", text, StringComparison.Ordinal);
    }

    public static TheoryData<string, LoanTerms> Sentences => new()
    {
        { "one every month, from 1 April 2026 to 1 September 2026", Bare },
        { "one every 2 weeks, from 15 March 2026 to 24 May 2026",
            Bare with { PeriodUnit = PeriodUnit.Week, PeriodEvery = 2 } },
        { "on the part of the loan that you have not paid back yet", Bare },
        { "on the whole loan until the last payment", Bare with { Type = LoanType.Flat } },
        { "One payment of 21,800.00 KES on 1 September 2026", Bare with { Type = LoanType.Bullet } },
        { "last payment is much larger than the others. It is 20,300.00 KES on 1 September 2026",
            Bare with { Type = LoanType.Bullet, BulletInterest = BulletInterest.EachPeriod } },
        { "You start to pay back the loan itself on 1 June 2026", Bare with { GracePeriod = 2 } },
        { "You pay it later, as the table shows", Bare with { GracePeriod = 2, GraceMode = GraceMode.Defer } },
        { "604.50 KES of interest is added", Bare with { GracePeriod = 2, GraceMode = GraceMode.Capitalise } },
        { "There is no interest until 1 May 2026", Bare with { GracePeriod = 2, GraceMode = GraceMode.Waive } },
        { "19,600.00 KES: the loan of 20,000.00 KES less a fee of 400.00 KES", WithFee },
        { "You pay the fee with your first payment", WithFee with { FeeMode = FeeMode.Add } },
        { "The fee is added to the loan", WithFee with { FeeMode = FeeMode.Finance } },
        { "you get a code", Bare },
        { "200.00 KES after the last payment", Bare with { CashBackRate = RateE4.FromPercent(1) } },
        { "1,000.00 KES, which you pay in parts", Bare with { RiskDepositRate = RateE4.FromPercent(5) } },
        { "If you have not paid by the end of the payment day, you pay a late fee of 50.00 KES",
            Bare with { Penalty = new() { LateFee = Fifty } } },
        { "If you have not paid 8 days after the payment day",
            Bare with { ToleranceDays = 3, Penalty = new() { LateFee = Fifty, AfterDays = 5 } } },
        { "extra interest of 24 % a year", Bare with { Penalty = new() { InterestRate = RateE4.FromPercent(24) } } },
        { "never more than 2,000.00 KES", Bare with { Penalty = new() { InterestRate = RateE4.FromPercent(24) } } },
        { "never more than 20,000.00 KES, also with a new plan", Bare },
        { "more than 90 days late", Bare },
        { "You then pay less interest", Bare },
        { "end sooner", Bare with { PrepaymentMode = PrepaymentMode.ReduceTerm } },
        { "The interest stays the same, even if you pay everything early", Bare with { Type = LoanType.Flat } },
        { "you save part of the interest",
            Bare with { Type = LoanType.Flat, EarlySettlementRebate = EarlySettlementRebate.Actuarial } },
    };

    [Theory]
    [MemberData(nameof(Sentences))]
    public void It_says_what_the_terms_mean(string sentence, LoanTerms terms) =>
        Assert.Contains(sentence, Read(DocumentSamples.Loan(6) with { Terms = terms }), StringComparison.Ordinal);

    [Fact]
    public void Version_6_names_the_limits_of_the_cash_back_and_version_4_keeps_its_promise()
    {
        var loan = DocumentSamples.Loan(6) with { AgreementVersion = 6 };
        var text = DocumentSamples.TextOf(
            LoanAgreement.Of(DocumentSamples.Organization, DocumentSamples.Lender.Did(), "Irrigation", loan));
        Assert.Contains("You never get back more than the loan has cost you.", text, StringComparison.Ordinal);
        Assert.DoesNotContain("never get back", Read(loan), StringComparison.Ordinal);
    }

    [Fact]
    public void Version_5_keeps_the_cap_also_where_interest_is_added_to_the_loan_and_version_4_keeps_its_table()
    {
        var terms =
            Bare with { GracePeriod = 12, GraceMode = GraceMode.Capitalise, TotalCostCap = RateE4.FromPercent(20) };
        var loan = DocumentSamples.Loan(24) with { Terms = terms, AgreementVersion = 5 };
        var text = DocumentSamples.TextOf(
            LoanAgreement.Of(DocumentSamples.Organization, DocumentSamples.Lender.Did(), "Irrigation", loan));
        Assert.All(["You pay back 24,000.00 KES", "never more than 4,000.00 KES", "growr-loan-agreement/5"],
            words => Assert.Contains(words, text, StringComparison.Ordinal));
        Assert.Contains("You pay back 26,3", Read(loan), StringComparison.Ordinal);
    }

    [Fact]
    public void The_table_is_for_the_day_of_the_payout_that_is_planned() => Assert.Contains(
        "This table is for a payout on 4 March 2026.",
        Read(DocumentSamples.Loan(6) with { PlannedOn = On.AddDays(3) }), StringComparison.Ordinal);

    [Fact]
    public void The_paper_of_a_new_plan_compares_both_plans()
    {
        var (none, all) = (DocumentSamples.Shillings(0), DocumentSamples.Shillings(20_000_00));
        var offer =
            new PlanOffer(On, On.AddDays(30), Bare with { Penalty = new() { LateFee = Fifty } }, all + Fifty, all,
            all, EndsCashBack: true, [new(1, On.AddMonths(1), all, Fifty, none, none, none, none, none, none)]);
        var paper = NewPlanAgreement.Of(DocumentSamples.Organization, DocumentSamples.Lender.Did(),
            DocumentSamples.Loan(6) with { OutstandingAmount = all }, offer);
        Assert.All(["20,050.00 KES, instead of 20,000.00 KES", "a late fee of 50.00 KES", "no longer get money back"],
            words => Assert.Contains(words, DocumentSamples.TextOf(paper), StringComparison.Ordinal));
        Assert.StartsWith("dcac2855ed4ae2f1e4c89ddde160afb2d4f7d75f342eec21db", paper.Hash, StringComparison.Ordinal);
    }

    [Fact]
    public void Every_payment_has_its_date_also_on_later_pages()
    {
        var text = Read(DocumentSamples.Loan(120));
        for (var month = 1; month <= 120; month++)
            Assert.Contains(AgreementLanguage.English.Day(On.AddMonths(month), "d MMM yyyy"), text);
        Assert.True(Regex.Count(text, "Pay by") > 2, "The head of the table is on each of its pages.");
    }

    [Fact]
    public void Days_off_are_named()
    {
        var labourDay = new Holiday("Labour Day", new DateOnly(2026, 5, 1), IsYearly: true);
        var days = new WorkingDays
        {
            DueOnDayOff = DueOnDayOff.Next,
            DaysOff = [Weekday.Sunday],
            Holidays = [labourDay],
        };
        var text = Read(DocumentSamples.Loan(6) with { DueDates = new DueDates { WorkingDays = days } });
        Assert.Contains("you pay on the next working day. It costs the same.", text, StringComparison.Ordinal);
        Assert.Contains("Days off are: every Sunday, 1 May (Labour Day).", text, StringComparison.Ordinal);
        Assert.Contains("2 May 2026", text, StringComparison.Ordinal);      // instead of 1 May, a Friday
    }

    [Fact]
    public void It_names_where_to_complain_and_to_whom_the_money_goes()
    {
        var supplier = new PayoutTo(PaymentRail.Bank) { Receiver = DisbursementTarget.ThirdParty };
        var loan = DocumentSamples.Loan(6) with { PayoutTo = supplier };
        var text = DocumentSamples.TextOf(Agreement(loan, help: "Call 0711 000 002"));
        Assert.Contains("complain at any time. Call 0711 000 002.", text, StringComparison.Ordinal);
        Assert.Contains("We pay the money to the supplier", text, StringComparison.Ordinal);
    }

    private static IEnumerable<LoanTerms> AllTerms() =>
        from type in Enum.GetValues<LoanType>()
        from model in Enum.GetValues<RepaymentModel>()
        from fee in Enum.GetValues<FeeMode>()
        from grace in Enum.GetValues<GraceMode>()
        select new LoanTerms
        {
            Type = type,
            RepaymentModel = model,
            InterestRate = RateE4.Parse("18.5"),
            BulletInterest = BulletInterest.EachPeriod,
            FeeMode = fee,
            DisbursementFeeRate = RateE4.FromPercent(2),
            GracePeriod = 2,
            GraceMode = grace,
            RiskDepositRate = RateE4.FromPercent(5),
            CashBackRate = RateE4.FromPercent(1),
            Penalty = new() { LateFee = Fifty, InterestRate = RateE4.FromPercent(24) },
        };

    private static IEnumerable<string> Codes() =>
    [
        .. Names<LoanType>(), .. Names<RepaymentModel>(), .. Names<DayCount>(), .. Names<PeriodUnit>(),
        .. Names<GraceMode>(), .. Names<FeeMode>(), .. Names<BulletInterest>(), .. Names<PrepaymentMode>(),
        .. Names<EarlySettlementRebate>(), .. Names<PaymentRail>(),
    ];

    private static IEnumerable<string> Names<T>() where T : struct, Enum =>
        Enum.GetValues<T>().Select(LoanAgreement.Code);

    private static SignableDocument Agreement(LoanView loan, string project = "Irrigation", string? help = null) =>
        LoanAgreement.Of(DocumentSamples.Organization with { HelpContact = help }, DocumentSamples.Lender.Did(),
            project, loan with { AgreementVersion = 4 });

    private static string Read(LoanView loan) => DocumentSamples.TextOf(Agreement(loan));

    private static decimal Amount(string text) => decimal.TryParse(text.Split(' ')[0].TrimEnd(':', ','),
        NumberStyles.Number, CultureInfo.InvariantCulture, out var amount) ? amount : 0;
}
