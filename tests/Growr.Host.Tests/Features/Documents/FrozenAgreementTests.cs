using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Features.Core.Wording;
using Growr.Features.Documents;
using Growr.Node.Documents;
using static Growr.Host.Tests.Features.Documents.DocumentSamples;

namespace Growr.Host.Tests.Features.Documents;

/// <summary>One hash covers the papers of many kinds of loans. If it changes, the text needs a new version.</summary>
public sealed class FrozenAgreementTests
{
    /// <summary>The hash is from before agreements had languages.</summary>
    [Fact]
    public void Every_earlier_agreement_keeps_its_hash() =>
        Assert.Equal("af60e89c7d5d3269e62bfd4dbab502b8",
            HashOf(Papers(Loan(6), null, 4, 5, 6).Select(paper => paper.Hash)));

    [Theory]
    [InlineData("fr", "b90f3231e17809d887ee5c705d862ca8", "du 1 avril 2026 au 1 septembre 2026", "20.000,00 KES")]
    [InlineData("es", "26a8a9a88d3750665721bf3e3500ff6d", "del 1 de abril de 2026 al", "20.000,00 KES")]
    [InlineData("sw", "90ecc48e59d7802bec5de813f471ee37", "kuanzia 1 Aprili 2026 hadi", "20,000.00 KES")]
    public void Translations_are_whole_and_keep_their_bytes(string code, string hash, string days, string amount)
    {
        var loan = Loan(6) with { AgreementLanguage = code };
        var texts = AgreementLanguage.Catalog.In(code).Texts;
        Assert.All(texts, text => Assert.Equal(Holes(text.Key), Holes(text.Value)));
        var read = TextOf(LoanAgreement.Of(Organization, Lender.Did(), "Maji", loan with { AgreementVersion = 6 }));
        Assert.All([days, amount, $"growr-loan-agreement/6/{code}"], words => Assert.Contains(words, read));
        var papers = Papers(loan, 4, 6).ToList();
        Assert.All(papers, paper => Assert.DoesNotMatch(@"\b([Yy]ou|the|of|every|days)\b|\[U\+", TextOf(paper)));
        var sixth = EnglishOf(6, null) + string.Concat(PrepaidPapers(6, null).Select(TextOf));
        var later = EnglishOf(7, AllClauses[^1]) + string.Concat(PrepaidPapers(8, null).Select(TextOf));
        var frozen = texts.Where(text => sixth.Contains(text.Key) || !later.Contains(text.Key))
            .Where(text => !ChargedAgreementTests.IsOfCharges(text.Key) && !IsOfGuarantees(text.Key))
            .Where(text => !IsOfVersion9(text.Key)).Select(text => text.Key + text.Value).Order(StringComparer.Ordinal);
        Assert.Equal(hash, HashOf(frozen.Concat(papers.Select(paper => paper.Hash))));

        static bool IsOfGuarantees(string key) => key.Contains("guarant", StringComparison.OrdinalIgnoreCase)
            || ((string[])
            [
                "Your collateral", "Pledge", "For applications until", "members of your group",
                "Last payment of the loan", "lends money to another member", "You then owe them", "You pay at most",
                "30 days after we asked", "Amount of the loan", "A new plan that lasts longer", "What you get back",
                "When it ends", "When you pay", "The borrower owes you", "or later if it is paid out later",
            ]).Any(key.Contains);

        static IEnumerable<string> Holes(string text) => Catalog.Hole().Matches(text).Select(one => one.Value).Order();
    }

    [Theory]
    [InlineData(null, "f4c5c2018565be3b6712de051903622e")]
    [InlineData("fr", "a6008cafc3359a35d387063c774e29f0")]
    [InlineData("es", "0315ebd98dd995228c73876e58b47f7a")]
    [InlineData("sw", "5f0cfee0b3d6477cb3578621fb9bc25d")]
    public void Version_7_keeps_its_bytes_with_any_clauses(string? code, string hash)
    {
        var papers = AllClauses.Select(clauses => LoanAgreement.Of(Organization, Lender.Did(), "Maji",
            Loan(6) with { AgreementVersion = 7, AgreementLanguage = code, AgreementClauses = clauses })).ToList();
        if (code is not null) Assert.DoesNotMatch(@"\b([Yy]ou|the|of)\b|\[U\+", TextOf(papers[^1]));
        Assert.Equal(hash, HashOf(papers.Select(paper => paper.Hash)));
    }

    [Fact]
    public void Version_7_says_that_a_loan_can_be_recognised_and_has_only_the_clauses_of_its_loan() =>
        Assert.All(AllClauses, clauses =>
        {
            var text = EnglishOf(7, clauses);
            Assert.Contains("could recognise your loan", text);
            Assert.DoesNotContain("not who you are", text);
            Assert.Equal(clauses.NamesAuditor, text.Contains("an auditor whom they and we accept"));
            Assert.Equal(clauses.HasSheets, text.Contains("Cash that the agent has signed for is paid"));
            Assert.Equal(clauses.HasSheets, text.Contains("its members can see at a meeting what you have to pay"));
        });

    [Fact]
    public void Version_8_explains_prepayments_and_keeps_its_bytes()
    {
        Assert.Collection(PrepaidPapers(8, null).Select(TextOf),
            flat => Assert.Contains("the rest is due on your next payment day", flat),
            declining => Assert.Contains("only your next payment and your last one", declining));
        var papers = new[] { null, "fr", "es", "sw" }.SelectMany(code => PrepaidPapers(8, code));
        Assert.Equal("17fd1a691dc0296551ab017634e17a1c", HashOf(papers.Select(paper => paper.Hash)));
    }

    [Fact]
    public void Version_9_names_the_earlier_loan_and_the_fee_for_a_bounce_and_keeps_its_bytes()
    {
        var papers = (
            from code in new[] { null, "fr", "es", "sw" }
            from percent in new[] { 0, 2 }
            let loan = Loan(6)
            let terms = loan.Terms with { DisbursementFeeRate = RateE4.FromPercent(percent), FeeMode = FeeMode.Deduct }
            select LoanAgreement.Of(Organization, Lender.Did(), "Maji", loan with
            {
                Terms = terms with { Penalty = new() { BounceFee = Shillings(percent * 250_00) } },
                AgreementVersion = 9,
                AgreementLanguage = code,
                Settles = new(new("earlier"), Shillings(1_766_00)),
            })).ToList();

        Assert.Contains("About 17,834.00 KES: the loan of 20,000.00 KES less a fee of 400.00", TextOf(papers[1]));
        Assert.Contains("This loan settles your earlier loan earlier.", TextOf(papers[1]));
        Assert.Equal("d3dcdf9167ceac2c993eef1b691df006", HashOf(papers.Select(paper => paper.Hash)));
    }

    private static bool IsOfVersion9(string sentence) =>
        ((string[])["earlier loan", "bounces", "this offer", "Our offer", "We offer you", "you asked for", "lock away"])
            .Any(sentence.Contains);

    private static IEnumerable<SignableDocument> PrepaidPapers(int version, string? code) =>
        from type in new[] { LoanType.Flat, LoanType.Declining }
        let terms = new LoanTerms
        {
            Type = type,
            InterestRate = RateE4.FromPercent(24),
            EarlySettlementRebate = EarlySettlementRebate.ProRata,
            PrepaymentMode = PrepaymentMode.ReduceInstalment,
        }
        select LoanAgreement.Of(Organization, Lender.Did(), "Maji",
            Loan(6) with { Terms = terms, AgreementVersion = version, AgreementLanguage = code });

    private static AgreementClauses[] AllClauses =>
        [new(false, false), new(true, false), new(false, true), new(true, true)];

    private static string EnglishOf(int version, AgreementClauses? clauses) => TextOf(LoanAgreement.Of(
        Organization, Lender.Did(), "Maji", Loan(6) with { AgreementVersion = version, AgreementClauses = clauses }));

    private static string HashOf(IEnumerable<string> parts) =>
        SignableDocument.HashOf(Encoding.UTF8.GetBytes(string.Concat(parts)))[..32];

    private static IEnumerable<SignableDocument> Papers(LoanView usual, params int?[] versions)
    {
        var (did, sum, on) = (Lender.Did(), Shillings(1_234_56), usual.AppliedOn);
        foreach (var loan in Loans(usual))
        {
            foreach (var version in versions)
                yield return LoanAgreement.Of(Organization, did, "Maji", loan with { AgreementVersion = version });
            yield return NewPlanAgreement.Of(Organization, did, loan,
                new(on, on, loan.Terms, sum, sum, sum, true, [new(1, on, sum, sum, sum, sum, sum, sum, sum, sum)]));
        }
    }

    private static IEnumerable<LoanView> Loans(LoanView loan)
    {
        var free = new LoanTerms { Type = LoanType.Flat, InterestRate = RateE4.Zero };
        var dear = free with { InterestRate = RateE4.Parse("18.5") };
        LoanTerms[] terms =
        [
            .. PlainAgreementTests.Sentences.Select(row => row.Data.Item2).Distinct(),
            .. Enum.GetValues<PeriodUnit>().Select(unit => free with { PeriodUnit = unit }),
            .. Enum.GetValues<PeriodUnit>().Select(unit => dear with { PeriodUnit = unit, PeriodEvery = 3 }),
            free with { DisbursementFeeRate = RateE4.FromPercent(2), FeeMode = FeeMode.Finance },
            dear with { EarlySettlementRebate = EarlySettlementRebate.ProRata, ToleranceDays = 1 },
            dear with { Type = LoanType.EqualPrincipal, PrepaymentMode = PrepaymentMode.ReduceInstalment },
        ];
        var off = new WorkingDays
        {
            DaysOff = [Weekday.Sunday],
            Holidays = [new("Madaraka", new(2026, 6, 1), true), new("Idi", new(2026, 5, 27), false)],
        };
        return
        [
            .. terms.Select(one => loan with { Terms = one }),
            .. ((PaymentRail[])[PaymentRail.Cash, PaymentRail.MobileMoney, PaymentRail.Bank, PaymentRail.Bitcoin])
                .Select(rail => loan with { PayoutTo = new(rail) }),
            loan with { PayoutTo = new(PaymentRail.Bank) { Receiver = DisbursementTarget.ThirdParty } },
            loan with { DueDates = DueDates.Of(null, 1, off with { DueOnDayOff = DueOnDayOff.Next }) },
            loan with
            {
                DueDates = DueDates.Of(null, null, off with { DueOnDayOff = DueOnDayOff.Previous })?.For(loan.Terms),
            },
        ];
    }
}
