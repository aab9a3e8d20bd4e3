using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Marketplace.Watching;
using Growr.Features.Newcomers;
using Growr.Host.Tests.Features.Network.Watching;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Newcomers;

public sealed class OfferPricesTests
{
    private static readonly DateOnly Today = new(2026, 1, 12);

    [Fact]
    public void A_flat_18_percent_is_dearer_than_a_declining_24_whatever_its_cash_back()
    {
        var offers = Priced(12,
            Row("loanTerms.type='FLAT'", "loanTerms.interestRate='18'", "loanTerms.cashBackRate='10'"),
            Row("loanTerms.interestRate='24'"));
        Assert.Equal([(2_694, 26.8m), (3_600, 36.8m)], offers.Select(one =>
            ((int)(one.TotalCost.MinorUnits / 100), Math.Round(one.YearlyRate.Value / 10_000m, 1))));
    }

    [Fact]
    public void A_projects_yearly_rate_follows_its_terms_its_largest_loan_and_the_day()
    {
        var usual = ListedProject.Read(Row())!.Loans!;
        var terms = usual.Terms with { DisbursementFeeFixed = Kes("500"), DayCount = DayCount.Actual365 };
        var loans = usual with { Terms = terms };
        var rate = OfferPrices.YearlyRate(loans, Today);

        Assert.NotNull(rate);
        Assert.Equal(rate, OfferPrices.YearlyRate(loans, Today));
        Assert.NotEqual(rate, OfferPrices.YearlyRate(loans, Today.AddMonths(1)));
        Assert.All(
            [
                loans with { Terms = terms with { InterestRate = RateE4.FromPercent(7) } },
                loans with { Max = loans.Max + loans.Max },
                loans with { DurationMax = loans.DurationMax + 1 },
            ],
            other => Assert.NotEqual(rate, OfferPrices.YearlyRate(other, Today)));
    }

    [Fact]
    public void The_example_of_a_form_is_within_the_lenders_cap()
    {
        var lender = LenderOf([Row("loanTerms.type='FLAT'", "loanTerms.interestRate='18'")]) with
        {
            Own = new()
            {
                Id = new("hill"),
                Name = "Hill",
                LegalName = "Hill",
                Kind = default,
                Country = "KE",
                TimeZone = "UTC",
                Locale = "en",
                Currency = Currency.Parse("KES"),
                YearlyRateMax = RateE4.FromPercent(33),
            },
        };
        Assert.Equal((Kes("20000"), 3), OfferPrices.Example(lender, lender.Projects.Single()));
    }

    [Theory]
    [InlineData("[{'kind':'TAX','fixed':'50'},{'kind':'INSURANCE','rate':'1'}]", "250.00")]
    [InlineData("[{'kind':'TAX'}]", null)]
    [InlineData("[{'kind':'TAX','fixed':'-50'}]", null)]
    [InlineData("[{'kind':'TAX','rate':'100'}]", null)]
    [InlineData("[{'kind':'LEVY','rate':'1'}]", null)]
    [InlineData("[null]", null)]
    [InlineData("[7]", null)]
    [InlineData("'none'", null)]
    public void Charges_count_and_an_offer_with_malformed_ones_is_left_out(string charges, string? cost)
    {
        var row = Row("loanTerms.interestRate='0'", "loanTerms.penalty={'bounceFee':'500'}",
            $"loanTerms.charges={charges}");
        Assert.Equal(cost, Priced(12, row).SingleOrDefault()?.TotalCost.ToDecimalString());
    }

    [Fact]
    public void A_fixed_fee_counts_and_only_known_categories_are_named()
    {
        var offer = Assert.Single(Priced(12, Row("loanTerms.interestRate='0'", "loanTerms.disbursementFeeFixed='500'",
            "eligibilityCriteria.credentials=[{'categories':['kyc','Send money first']}]")));
        Assert.Equal((Kes("500"), "kyc"), (offer.TotalCost, Assert.Single(offer.Categories)));
    }

    [Theory]
    [InlineData("isOpenToNewcomers=null")]
    [InlineData("isOpenToNewcomers='yes'")]
    [InlineData("currency='USD'")]
    [InlineData("loanMaxAmount='19999'")]
    [InlineData("loanMaxDuration=11")]
    [InlineData("loanTerms.totalCostCap='0'")]
    [InlineData("loanMaxDuration=2000000000")]
    [InlineData("startDate='2026-01-13'")]
    [InlineData("endDate='2026-01-11'")]
    [InlineData("loanTerms.interestRate='-5'")]
    [InlineData("loanTerms.periodEvery=0")]
    [InlineData("loanTerms.currencyMultiple=0")]
    [InlineData("loanTerms.disbursementFeeFixed='20000'")]
    [InlineData("loanTerms.insuranceRate='9'")]
    public void A_row_that_does_not_give_the_loan_is_left_out(string change) =>
        Assert.Single(Priced(12, Row(change, "loanTerms.feeMode='DEDUCT'"), Row()));

    [Theory]
    [InlineData("WEEK", 1, 2, 9)]
    [InlineData("WEEK", 2, 3, 6)]
    [InlineData("DAY", 1, 1, 12)]
    [InlineData("MONTH", 3, 12, 4)]
    public void Months_become_the_instalments_of_the_project(string unit, int every, int months, int instalments) =>
        Assert.Equal(instalments, Assert.Single(Priced(
            months, Row($"loanTerms.periodUnit='{unit}'", $"loanTerms.periodEvery={every}"))).Quote.Duration);

    [Fact]
    public void Only_the_cheapest_fifty_are_listed_and_one_node_gets_a_limited_number_of_schedules()
    {
        var free = Row("loanTerms.interestRate='6'");
        var others = Enumerable.Range(1, OfferPrices.TermsMax).Reverse().Select(WithFee).ToArray();
        Assert.Equal(Priced(3, free)[0].TotalCost, Priced(3, [free, .. others[1..]])[0].TotalCost);
        Assert.Equal(Priced(3, others[^50..]).Select(one => one.TotalCost),
            Priced(3, [free, .. others]).Select(one => one.TotalCost));
    }

    [Fact]
    public void Other_nodes_share_one_limit_in_turns_and_all_that_is_left_out_is_counted()
    {
        var crowd = LenderOf([.. Enumerable.Range(1, OfferPrices.TermsMax + 1).Select(WithFee)]);
        var small = LenderOf([Row("loanTerms.interestRate='6'")]);
        MarketLender[] lenders =
            [crowd, crowd with { NodeDid = "second" }, crowd with { NodeDid = null }, small with { NodeDid = "small" }];
        var search = OfferPrices.Cheapest(lenders, Kes("20000"), 3, CancellationToken.None);
        Assert.Equal("small", search.Offers[0].Lender.NodeDid);
        Assert.Equal((50, 950, 504), (search.Offers.Length, search.Unlisted, search.Unpriced));
        var whole = OfferPrices.Cheapest([small], Kes("20000"), 3, CancellationToken.None);
        Assert.Equal((1, 0, 0), (whole.Offers.Length, whole.Unlisted, whole.Unpriced));
    }

    [Fact]
    public void No_nonsense_in_a_row_is_a_fault_or_a_price_below_zero()
    {
        var fields = typeof(LoanTerms).GetProperties()
            .Select(one => $"loanTerms.{JsonNamingPolicy.CamelCase.ConvertName(one.Name)}")
            .Concat(Row().Select(one => one.Key)).Append("eligibilityCriteria.credentials");
        var values = "null true [] {} [null] [{}] [[1]] '' 'x' '0.01' '-1' '99.99' '100' '1000' '92233720368547758.07' "
            + "'9999-12-31' 'DAY' 0 2 -1 366 1.5 1e99 2147483647 9223372036854775807 {'lateFee':[]}";
        var priced = 0;
        foreach (var type in Enum.GetNames<LoanType>().Select(JsonNamingPolicy.SnakeCaseUpper.ConvertName))
            foreach (var change in fields.SelectMany(_ => values.Split(' '), (field, value) => $"{field}={value}"))
            {
                var lender = LenderOf([Row($"loanTerms.type='{type}'", "loanMaxDuration=4", change)]);
                foreach (var loans in lender.Projects.Select(one => one.Loans).OfType<ListedLoans>())
                {
                    var (amount, months) = loans.Example();
                    Assert.False(OfferPrices.YearlyRate(loans, Today) < RateE4.Zero, change);
                    var offers = OfferPrices.Cheapest([lender], amount, months, CancellationToken.None).Offers;
                    Assert.DoesNotContain(offers, one => one.TotalCost.IsNegative);
                    priced += offers.Length;
                }
            }
        Assert.True(priced > 100);
    }

    private static List<LoanOffer> Priced(int months, params JsonObject[] rows) =>
        [.. OfferPrices.Cheapest([LenderOf(rows)], Kes("20000"), months, CancellationToken.None).Offers];

    private static MarketLender LenderOf(JsonObject[] rows) =>
        new("Hill", "KE", Today, [.. rows.Select(ListedProject.Read).OfType<ListedProject>()], []) { NodeDid = "n" };

    private static JsonObject Row(params string[] changes)
    {
        var row = ScriptedLender.Row("p", "Hens");
        foreach (var change in changes.Select(one => one.Replace('\'', '"').Split('=')))
        {
            var path = change[0].Split('.');
            (path is [var owner, _] ? row[owner]! : row)[path[^1]] = JsonNode.Parse(change[1]);
        }
        return row;
    }

    /// <summary>A low nominal rate, with a fee that makes the loan dear.</summary>
    private static JsonObject WithFee(int basisPoints) =>
        Row($"loanTerms.interestRate='{new RateE4(100 * basisPoints)}'", "loanTerms.disbursementFeeRate='5'");
}
