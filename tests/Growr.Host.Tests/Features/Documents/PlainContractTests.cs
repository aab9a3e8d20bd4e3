using System.Globalization;
using System.Text.RegularExpressions;
using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Features.Documents;
using Growr.Features.Network.Remote;
using static Growr.Host.Tests.Features.Documents.DocumentSamples;

namespace Growr.Host.Tests.Features.Documents;

/// <summary>The investor's contract in plain words: it warns, its figures add up, and it says where money goes.</summary>
public sealed partial class PlainContractTests
{
    private static readonly FundingSource Senior = SeniorSource with
    {
        LeverageFactor = FactorE4.Parse("2.5"),
        Terms = "",
        Bank = new BankAccount("Ahero Growers", "KE00 1234 at Lake Bank"),
    };

    private static readonly FundingSource Junior = Senior with
    {
        Id = "junior",
        Tranche = Tranche.Junior,
        InterestRate = RateE4.Zero,
        LeverageFactor = null,
    };

    private static readonly FundingSource Chain = Senior with
    {
        Id = "chain",
        Type = FundingType.Onchain,
        NetworkName = FundingNetwork.Bitcoin,
        TokenName = "BTC",
        Bank = null,
        FundingAddress = "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4",
    };

    [Fact]
    public void Signed_contracts_keep_their_bytes() =>
        Assert.Equal("6f8133f0dfcb7f30c763f38a0206fc7a", Contract(Senior, version: 3).Hash[..32]);

    [Fact]
    public void Those_with_further_letters_keep_theirs() =>
        Assert.Equal("4b442197e7090be9979765df9161ca95", Contract(Senior, version: 3, project: "تعاونية, किसान समूह").Hash[..32]);

    [Theory]
    [InlineData(5, "d56a86d14e30bea272e46fb964007c91")]
    [InlineData(6, "a979918bc11c109e00e050ebd85fc6d7")]
    [InlineData(7, "2d5693b21f2a2fa0c60fa941cfab8263")]
    [InlineData(8, "94240dc3f6ca2d3f46f13b756259ce5b")]
    [InlineData(9, "877814438847a5e9a277c5f00b77d978")]
    [InlineData(10, "d26764a54149c1ab50f06fe32f053fcc")]
    [InlineData(11, "50fdabdad2e1b49aaf0d0d39407f15a9")]
    [InlineData(12, "bde9360e21a2b4355e174e4ba72266a5")]
    [InlineData(13, "1ebc3707c89ea9798286baa21eb0f4d2")]
    [InlineData(14, "137db40f99d3ecd432dbd4c886443f4a")]
    [InlineData(15, "eed9cc51708b79948d6f9cddd10fadb7")]
    [InlineData(16, "49d6c5584eebdcfd3f12fac36cd41e74")]
    [InlineData(17, "dfb2a601efdca69c3ded61227a3c07e8")]
    public void Later_versions_keep_theirs(int version, string hash)
    {
        var source = version % 2 == 1 ? Chain : Senior;
        if (PlainInvestorContract.SharesByTime(version))
            source = source with { Tranche = Tranche.Junior, InterestRate = RateE4.Zero, LeverageFactor = null };
        var company = version < 8 ? null : new Creditor("Heron Capital B.V.", "KvK 3344", "NL", "NL00 7788 0012");

        var contract = Contract(source, version, creditor: company);

        Assert.Equal(company is not null, TextOf(contract).Contains("Heron Capital B.V.", StringComparison.Ordinal));
        Assert.Equal(hash, contract.Hash[..32]);
    }

    [Theory]
    [InlineData(8)]
    [InlineData(9)]
    [InlineData(12)]
    [InlineData(13)]
    [InlineData(14)]
    [InlineData(15)]
    public void A_contract_with_senior_terms_has_their_days_limits_and_audit(int version)
    {
        var text = TextOf(Contract(version % 2 == 0 ? Senior : Chain, version));
        string[] said =
        [
            "Pay by 1 August 2026", "25 % ", "62,500.00", "187,500.00", "at most 15 %", "at least 110 %",
            "more than 30 days", "auditor", $"growr-investor-contract/{version}",
        ];
        Assert.All(said, one => Assert.Contains(one, text, StringComparison.Ordinal));
        Assert.DoesNotContain("no fixed day", text, StringComparison.Ordinal);
        Assert.All(["When we can take income", "only for 30 days after that day", "If cash is lost or spent"],
            clause => Assert.Equal(version >= 12, text.Contains(clause, StringComparison.Ordinal)));
        Assert.Equal(version >= 12, new ContractText(Contract(Senior, version).Content).HasRevisedTerms);
        Assert.Equal(version % 2 == 1, text.Contains("When and how your payment counts", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(3, false, false)]
    [InlineData(6, true, false)]
    [InlineData(7, true, true)]
    [InlineData(14, false, false)]
    [InlineData(16, true, false)]
    [InlineData(17, true, true)]
    public void The_version_says_how_junior_capital_shares(int version, bool isByTime, bool isWatched)
    {
        var text = TextOf(Contract(Junior, version));
        Assert.Equal((isByTime, isWatched), (text.Contains("You share only"), text.Contains("your payment counts")));
    }

    [Theory]
    [InlineData(12, false)]
    [InlineData(14, true)]
    [InlineData(16, true)]
    public void The_version_says_whether_costs_are_a_debt(int version, bool isDebt)
    {
        var text = TextOf(Contract(version == 16 ? Junior : Senior, version));
        Assert.Equal((isDebt, !isDebt), (text.Contains("we owe you that amount"), text.Contains("share the rest")));
    }

    /// <summary>What others got wrong: a rate in large letters, and the loss in small ones at the end.</summary>
    [Fact]
    public void The_loss_is_named_before_anything_that_can_be_earned()
    {
        foreach (var source in Sources())
        {
            var text = Read(source);
            var warning = text.IndexOf("You can lose this money", StringComparison.Ordinal);
            Assert.InRange(warning, 0, text.IndexOf("earn", StringComparison.Ordinal));
            foreach (var said in (string[])["a part of your money or all of it", "not a savings account",
                "no deposit insurance", "You may not get your money when you need it"])
                Assert.Contains(said, text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void There_is_no_code_no_empty_amount_and_no_rate_without_its_time()
    {
        var codes = new Regex($@"\b({string.Join('|', Codes().Select(Regex.Escape))})\b");
        foreach (var source in Sources())
        {
            var text = Read(source);
            Assert.DoesNotMatch(codes, text);
            Assert.DoesNotMatch(@"\b0(\.0+)? [A-Z]{3}", text);
            Assert.DoesNotMatch("%(?! a year)", text);
            Assert.DoesNotContain("guaranteed", text, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("0.0001")]
    [InlineData("1")]
    [InlineData("2.5")]
    [InlineData("19")]
    [InlineData("99999999999")]
    public void Losses_add_up_and_junior_capital_loses_first(string factor)
    {
        var text = Read(Senior with { LeverageFactor = FactorE4.Parse(factor) });
        var lent = Numbers(SharesSaid().Match(text));
        Assert.Equal((1000, 1000), (lent[0], lent[1] + lent[2]));
        var rows = RowsSaid().Matches(text).Select(Numbers).ToList();
        Assert.Equal([100, 500, 1000], rows.Select(row => row[0]));
        Assert.All(rows, row => Assert.Equal(Math.Min(row[0], lent[1]), row[1]));
        Assert.All(rows, row => Assert.Equal(row[0], row[1] + row[2]));
    }

    public static TheoryData<string, FundingSource> Sentences => new()
    {
        { "You give 250,000.00 KES Pay by 31 December 2026, but only after you and we have signed", Senior },
        { "gives loans until 31 December 2026", Senior },
        { "are planned for 31 December 2027 at the latest", Senior },
        { "8 % a year, if borrowers pay back enough", Senior },
        { "Each day counts as 1/360 of a year.", Senior },
        { "250,000.00 KES can earn 20,277.78 KES in 365 days", Senior },
        { "You lose after others: your money is senior capital", Senior },
        { "at most 2.5 times as much senior as junior", Senior },
        { "285 of junior and 715 of senior capital", Senior },
        { "To Ahero Growers Account KE00 1234 at Lake Bank Reference intent-7", Senior },
        { "Reference RF18 5390 0754 7034 Message, if possible intent-7",
            Senior with { Bank = Senior.Bank! with { CreditorReference = "RF18 5390 0754 7034" } } },
        { "or in several of at least 1,000.00 KES each", Senior },
        { "Pay 250,000.00 KES in one payment.", Senior with { FundingMinAmount = Shillings(125_000_01) } },
        { "Nothing: you get back what you gave, and no more", Senior with { InterestRate = RateE4.Zero } },
        { "You lose first: your money is junior capital", Junior },
        { "There is no fixed yield.", Junior },
        { "You pay in BTC: ask us on that day how much it is.", Chain },
        { "Address bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4 Network Bitcoin. Send only BTC", Chain },
        { "Payments over Bitcoin are public", Chain },
        { "Ask us for the bank account. The reference is intent-7.", Senior with { Bank = null } },
        { "What we have also agreed Repaid with the project's end.", SeniorSource },
        { "but not who paid", Senior },
    };

    [Theory]
    [MemberData(nameof(Sentences))]
    public void It_says_what_the_terms_mean(string sentence, FundingSource source) =>
        Assert.Contains(sentence, Read(source), StringComparison.Ordinal);

    [Fact]
    public void What_does_not_apply_is_left_out()
    {
        foreach (var word in (string[])["%", "What you can earn", "tax", "also agreed", "Address", "public:", "BTC"])
            Assert.DoesNotContain(word, Read(Senior with { InterestRate = RateE4.Zero }), StringComparison.Ordinal);
        Assert.DoesNotContain("times as much", Read(Junior), StringComparison.Ordinal);
    }

    [Fact]
    public void The_example_stays_on_one_page_however_long_names_are()
    {
        var withReference = Senior with { Bank = Senior.Bank! with { CreditorReference = "RF18 5390 0754 7034" } };
        foreach (var source in (FundingSource[])[Senior, withReference, Junior, Chain])
            for (var words = 1; words < 80; words += 8)
            {
                var text = TextOf(Contract(source, 3, project: string.Join(' ', Enumerable.Repeat("Irrigation", words))));
                foreach (var page in PageEnd().Split(text))
                    Assert.Equal(page.Contains("Not paid back", StringComparison.Ordinal), RowsSaid().Count(page) == 3);
            }
    }

    [Fact]
    public void It_names_where_to_complain()
    {
        var helped = Organization with { HelpContact = "Call 0711 000 002" };
        var text = TextOf(Contract(Senior, 3, helped));
        Assert.Contains("complain at any time. Call 0711 000 002.", text, StringComparison.Ordinal);
        Assert.Contains("Talk to the person who invited you", Read(Senior), StringComparison.Ordinal);
    }

    private static IEnumerable<FundingSource> Sources() =>
    [
        Senior, Junior, Chain, Senior with { InterestRate = RateE4.Zero },
        .. Enum.GetValues<FundingNetwork>().Where(one => one != FundingNetwork.Bank)
            .Select(one => Chain with { NetworkName = one, Type = FundingType.Multisig }),
    ];

    private static IEnumerable<string> Codes() =>
        [.. Names<FundingType>(), .. Names<FundingNetwork>(), .. Names<Tranche>(), .. Names<FundingStatus>()];

    private static IEnumerable<string> Names<T>() where T : struct, Enum =>
        Enum.GetValues<T>().Select(LoanAgreement.Code);

    private static string Read(FundingSource source) => TextOf(Contract(source, version: 3));

    private static long[] Numbers(Match match) => [.. match.Groups.Values.Skip(1).Select(one =>
        long.Parse(one.Value, NumberStyles.Number, CultureInfo.InvariantCulture))];

    [GeneratedRegex("[0-9] / [0-9]")]
    private static partial Regex PageEnd();

    [GeneratedRegex("borrowers got ([0-9,]+) KES from the project, ([0-9,]+) of junior and ([0-9,]+) of senior")]
    private static partial Regex SharesSaid();

    [GeneratedRegex("(?<=loses |[0-9] )(100|500|1,000) ([0-9,]+) ([0-9,]+)(?= )")]
    private static partial Regex RowsSaid();
}
