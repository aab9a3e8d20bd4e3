using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Documents;
using Growr.Features.Network.Remote;
using Growr.Host.Tests.Features.Documents;

namespace Growr.Host.Tests.Features.Network.Remote;

/// <summary>A fund's node compares the contracts of <see cref="DocumentSamples"/> with a statement.</summary>
public sealed class WordingCheckTests
{
    private const int Newest = PlainInvestorContract.CostsVersion;

    private static readonly Creditor Heron = new("Heron Capital B.V.", "KvK 3344", "NL", "NL00 7788 0012");

    private static readonly SeniorTerms Terms = new(
        [new(new(2026, 8, 1), RateE4.FromPercent(25)), new(new(2027, 2, 1), RateE4.FromPercent(75))], 30,
        RateE4.FromPercent(15), RateE4.FromPercent(110));

    private static readonly FundingSource Senior = DocumentSamples.SeniorSource with
    {
        Bank = new("Ahero (capital)", "0110 4422 9001", "RF18 5390"),
    };

    private static readonly Organization Ahero = DocumentSamples.Organization;

    public static TheoryData<int> Versions => [.. Enumerable.Range(3, 15)];

    [Theory, MemberData(nameof(Versions))]
    public void Each_text_that_a_lender_of_any_release_offers_is_recognized(int version)
    {
        var source = PlainInvestorContract.SharesByTime(version) ? Senior with { Tranche = Tranche.Junior } : Senior;
        var pdf = DocumentSamples.Contract(source, version, creditor: version >= 8 ? Heron : null).Content;
        var offer = Offer(source) with { Terms = version is 8 or 9 or (>= 12 and <= 15) ? Terms : null };

        Assert.Equal(ContractWording.Standard, Check(pdf, offer));
    }

    [Fact]
    public void What_statements_lack_is_read_from_the_contract_also_across_lines_and_pages()
    {
        var clause = $"Ring 0711 000 002 (the “desk”), or see https://ahero.example/{new string('m', 120)} \\ today. ";
        var source = Senior with
        {
            NetworkName = FundingNetwork.Bitcoin,
            TokenName = "BTC",
            Bank = null,
            FundingAddress = $"bc1p{new string('m', 58)}",
            ArbiterKey = $"xpub{new string('W', 107)}",
            Terms = string.Join('\n', Enumerable.Repeat(clause + clause, 5)),
        };
        var pdf = DocumentSamples.Contract(
            source, PlainInvestorContract.WatchedCostsVersion, Ahero with { HelpContact = "Call Zoë on 0711 000 002" },
            "Wells (0711 000 002)").Content;

        Assert.Equal(ContractWording.Standard, Check(pdf, Offer(source with { Terms = "Ring us." })));
    }

    [Theory]
    [InlineData("You can lose this money", "You must lose the money", ContractWording.Differs)]
    [InlineData("%%EOF", "%%EOF\n9 0 obj", ContractWording.Differs)]
    [InlineData("contract/14", "contract/99", ContractWording.Unchecked)]
    [InlineData("Text of this paper", "Edition", ContractWording.Unchecked)]
    public void A_changed_file_is_not_standard(string honest, string changed, ContractWording expected)
    {
        var text = Encoding.Latin1.GetString(DocumentSamples.Contract(Senior, Newest).Content);
        var pdf = Encoding.Latin1.GetBytes(text.Replace(honest, changed, StringComparison.Ordinal));

        Assert.Equal(expected, Check(pdf, Offer(Senior)));
    }

    [Fact]
    public void The_standard_text_differs_if_it_has_other_facts_than_are_stated()
    {
        var pdf = DocumentSamples.Contract(Senior, Newest, creditor: Heron).Content;
        var offer = Offer(Senior);
        ContractWording[] found =
        [
            Check(pdf, Offer(Senior with { InterestRate = RateE4.FromPercent(12) })),
            Check(pdf, Offer(Senior with { Tranche = Tranche.Junior })),
            Check(pdf, offer with { Terms = Terms with { CureDays = 10 } }),
            Check(pdf, offer with { Intents = [offer.Intents[0] with { Amount = DocumentSamples.Shillings(1) }] }),
            Check(pdf, offer with { Intents = [offer.Intents[0] with { SourceId = "other" }] }),
            Check(DocumentSamples.Contract(Senior, Newest, creditor: Heron with { Account = "666" }).Content, offer),
            Check(DocumentSamples.Contract(Senior, 6).Content, offer with { Terms = null }),
        ];

        Assert.Equal(ContractWording.Standard, Check(pdf, offer));
        Assert.Equal(Enumerable.Repeat(ContractWording.Differs, found.Length), found);
    }

    [Fact]
    public void A_party_with_another_name_than_now_leaves_the_standard_text_unchecked_and_hides_no_other_account()
    {
        var before = Heron with { LegalName = "Egret, Ltd", RegistrationNumber = null, Country = "BE" };
        ContractWording[] found =
        [
            Named(Ahero with { LegalName = "Ahero (Old) Ltd", Country = "UG" }, Heron),
            Named(Ahero with { Name = "Ahero " }, Heron),
            Named(Ahero, before),
        ];

        Assert.Equal(Enumerable.Repeat(ContractWording.Unchecked, found.Length), found);
        Assert.Equal(ContractWording.Differs, Named(Ahero, before with { Account = "666" }));

        static ContractWording Named(Organization lender, Creditor fund) =>
            Check(DocumentSamples.Contract(Senior, Newest, lender, creditor: fund).Content, Offer(Senior));
    }

    [Theory]
    [InlineData("Goats ")]
    [InlineData("Cafe\u0301")]
    public void A_name_that_is_not_printed_as_it_was_typed_is_recognized(string project)
    {
        var source = Senior with { Terms = string.Concat(Enumerable.Repeat("Réglé à l'été. ", 40)) };
        var pdf = DocumentSamples.Contract(source, Newest, project: project).Content;

        Assert.Equal(ContractWording.Standard, Check(pdf, Offer(source, project)));
    }

    [Fact]
    public void The_example_of_a_junior_contract_may_be_by_other_sources_than_are_stated_now()
    {
        var junior = Senior with { Tranche = Tranche.Junior };
        var pdf = DocumentSamples.Contract(junior, PlainInvestorContract.CostsByTimeVersion).Content;
        var offer = Offer(junior);
        var row = JsonObject.Create(offer.Project)!;
        var added = JsonObject.Create(Offer(Senior with { Id = "added" }).Project)!["funding"]![0]!.DeepClone();
        added["leverageFactor"] = "4";
        row["funding"]!.AsArray().Add(added);

        Assert.Equal(
            ContractWording.Standard, Check(pdf, offer with { Project = JsonSerializer.SerializeToElement(row) }));
    }

    [Fact]
    public void Names_in_another_script_are_checked_and_a_contact_in_it_is_not()
    {
        var lender = Ahero with { LegalName = "Кооператив Ахеро" };
        var source = Senior with { Terms = "Без комиссии." };
        var named = DocumentSamples.Contract(source, Newest, lender, "Колодцы").Content;
        var reached = DocumentSamples.Contract(source, Newest, lender with { HelpContact = "Звоните" }, "Колодцы");

        Assert.Equal(ContractWording.Standard, Check(named, Offer(source, "Колодцы"), lender));
        Assert.Equal(ContractWording.Unchecked, Check(reached.Content, Offer(source, "Колодцы"), lender));
    }

    private static ContractWording Check(byte[] pdf, Statement offer, Organization? lender = null)
    {
        var manifest = new OrganizationManifest
        {
            Did = offer.Organization,
            Node = offer.Organization,
            Id = Ahero.Id.Value,
            Name = Ahero.Name,
            LegalName = (lender ?? Ahero).LegalName,
            Country = Ahero.Country,
            Books = [],
        };
        return WordingCheck.Of(pdf, offer, manifest, Heron);
    }

    private static Statement Offer(FundingSource source, string name = "Irrigation")
    {
        var stated = new
        {
            source.Id,
            source.NetworkName,
            source.TokenName,
            source.Tranche,
            source.Terms,
            Status = "ACTIVE",
            InterestRate = $"{source.InterestRate}",
            FundingMinAmount = source.FundingMinAmount.ToDecimalString(),
        };
        var project = new
        {
            Key = "irrigation",
            Name = name,
            Status = "ACTIVATED",
            Currency = "KES",
            LoanMaxDuration = 12,
            LoanTerms = new { PeriodUnit = PeriodUnit.Month, PeriodEvery = 1 },
            Funding = new[] { stated },
        };
        var intent = new StatedIntent(new("intent-7"), IntentStatus.Confirmed)
        {
            Amount = DocumentSamples.Shillings(250_000_00),
            SourceId = source.Id,
        };
        return new()
        {
            Organization = DocumentSamples.Lender.Did(),
            Investor = DocumentSamples.Investor.Did(),
            IssuedAtSeconds = 0,
            Version = 1,
            Project = JsonSerializer.SerializeToElement(project, JsonSerializerOptions.Web),
            Intents = [intent],
            Terms = Terms,
        };
    }
}
