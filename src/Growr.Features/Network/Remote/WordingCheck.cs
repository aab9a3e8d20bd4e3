using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Documents;

namespace Growr.Features.Network.Remote;

/// <summary>
/// Writes an offered contract again, and compares the bytes. Parties, amount, rate, tranche and due days come from what
/// the lender has signed elsewhere. What it never states is read from the contract: the place to pay, the dates, the
/// contact, and the project's name and further terms, which statements have without phone numbers. A party may
/// have been renamed since, so a contract that differs only in their names is not called different.
/// </summary>
internal static partial class WordingCheck
{
    /// <param name="pdf">The contract.</param>
    /// <param name="offer">The statement that offers it.</param>
    /// <param name="lender">What the lender says of itself.</param>
    /// <param name="company">The investor; null for a person.</param>
    public static ContractWording Of(byte[] pdf, Statement offer, OrganizationManifest lender, Creditor? company)
    {
        var printed = new PrintedText(pdf);
        if (Template().Match(printed.Row("Text of this paper") ?? "") is not { Success: true } named)
            return ContractWording.Unchecked;
        var version = int.Parse(named.Groups[1].Value, CultureInfo.InvariantCulture);
        if (!PlainInvestorContract.Exists(version))
            return ContractWording.Unchecked;
        // A lender before release 1.3.0 names no company.
        var creditor = printed.All.Contains(OfCompany, StringComparison.Ordinal) ? company : null;
        var stated = TakerOf(lender, offer.Currency, printed);
        if (IsWrittenFor(stated, creditor))
            return ContractWording.Standard;
        return printed.HasOtherLetters || IsWrittenFor(AsPrinted(stated, printed), AsPrinted(creditor, printed))
            ? ContractWording.Unchecked
            : ContractWording.Differs;

        bool IsWrittenFor(Organization taker, Creditor? giver) => LetterMarks.Any(mark =>
            TryWrite(version, printed, offer, taker with { HelpContact = mark + taker.HelpContact }, giver)
                is { } written && written.AsSpan().SequenceEqual(pdf));
    }

    /// <returns>Null if no contract can have these facts.</returns>
    private static byte[]? TryWrite(
        int version, PrintedText printed, Statement offer, Organization taker, Creditor? creditor)
    {
        try
        {
            var intent = offer.Current();
            var row = JsonObject.Create(offer.Project)!;
            var sources = ListedProject.Of(row).Sources
                .Zip(row["funding"]?.AsArray() ?? [], (listed, stated) => SourceOf(listed, stated!));
            var source = AsPrinted(sources.Single(one => one.Id == intent.SourceId), printed);
            var isSenior = source.Tranche == Tranche.Senior;
            if (isSenior && PlainInvestorContract.SharesByTime(version))
                return null;
            var madeOn = DayOf(printed.Row("Made on"));
            var contract = new InvestorContract(intent.Id.Value, offer.Investor, intent.Amount!.Value, madeOn)
            {
                TextVersion = version,
                Terms = isSenior ? offer.Terms : null,
                Creditor = creditor,
            };
            var project = new ProjectView(
                offer.ProjectKey, ProjectStatus.Activated, ActorId.System, OfferOf(row, offer, printed), 0,
                [new(source with { LeverageFactor = LeverageOfExample(printed) }, FundingStatus.Active, null)],
                Money.Zero(offer.Currency), 0, 0);
            return contract.Write(taker, offer.Organization, project, source).Content;
        }
        catch (Exception wrong) when (wrong
            is FormatException or InvalidOperationException or JsonException or ArgumentException or OverflowException)
        {
            return null;
        }
    }

    private static Organization TakerOf(OrganizationManifest lender, Currency currency, PrintedText printed) => new()
    {
        Id = new(lender.Id),
        Name = lender.Name,
        LegalName = lender.LegalName,
        Kind = OrganizationKind.Cooperative,
        Country = lender.Country,
        TimeZone = "UTC",
        Locale = "en",
        Currency = currency,
        HelpContact = Contact().Match(printed.All).Groups[1].Value,
    };

    private static ProjectOffer OfferOf(JsonObject row, Statement offer, PrintedText printed)
    {
        var none = Money.Zero(offer.Currency);
        var lastOn = DayOf(LastDay().Match(printed.All).Groups[1].Value);
        var name = Opening().Match(printed.All).Groups["project"].Value;
        return new()
        {
            Name = PrintedText.Readable(name) ?? offer.ProjectName,
            StartDate = lastOn,
            EndDate = lastOn,
            Amount = none,
            EligibilityCriteria = "",
            LoanMinDuration = 0,
            LoanMaxDuration = (int?)row["loanMaxDuration"] ?? 0,
            LoanMinAmount = none,
            LoanMaxAmount = none,
            LoanTerms = new()
            {
                Type = LoanType.Declining,
                InterestRate = RateE4.Zero,
                PeriodUnit = row["loanTerms"]?["periodUnit"]?.Deserialize<PeriodUnit>() ?? PeriodUnit.Month,
                PeriodEvery = (int?)row["loanTerms"]?["periodEvery"] ?? 1,
            },
        };
    }

    private static FundingSource SourceOf(ListedSource listed, JsonNode stated)
    {
        var least = listed.Min ?? throw new FormatException(nameof(listed.Min));
        return new()
        {
            Id = listed.Id,
            Type = FundingType.Bank,
            NetworkName = stated["networkName"].Deserialize<FundingNetwork>(),
            TokenName = Short((string?)stated["tokenName"]) ?? "",
            Tranche = listed.Tranche,
            InterestRate = listed.InterestRate,
            LeverageFactor = listed.Leverage,
            FundingMinAmount = least,
            FundingMaxAmount = least,
            Terms = (string?)stated["terms"] ?? "",
        };
    }

    private static FundingSource AsPrinted(FundingSource stated, PrintedText printed)
    {
        var reference = printed.Row("Message, if possible") is null ? null : Short(printed.Row("Reference"));
        return stated with
        {
            Terms = Short(printed.Section("What we have also agreed") ?? stated.Terms, TermsCharsMax) ?? "",
            FundingAddress = Short(printed.Row("Address")),
            Bank = Short(printed.Row("To")) is { } holder
                ? new(holder, Short(printed.Row("Account")) ?? "", reference)
                : null,
            ArbiterKey = Short(printed.Row("Key of the arbiter")),
        };
    }

    private static Organization AsPrinted(Organization lender, PrintedText printed)
    {
        var legalName = Opening().Match(printed.All).Groups["lender"].Value;
        var row = Party().Match(printed.Row("Organization") ?? "");
        var both = row.Groups["name"].Value;
        return both.StartsWith($"{legalName} (", StringComparison.Ordinal) && both.EndsWith(')')
            ? lender with
            {
                LegalName = legalName,
                Name = both[(legalName.Length + 2)..^1],
                Country = row.Groups["country"].Value,
            }
            : lender;
    }

    // The account for repayments is never taken from the contract.
    private static Creditor? AsPrinted(Creditor? company, PrintedText printed) =>
        company is not null && Party().Match(printed.Row("Investor") ?? "") is { Success: true } row
            ? new(row.Groups["name"].Value, Short(printed.Row("Registration number")), row.Groups["country"].Value,
                company.Account)
            : company;

    // The example of a junior contract is by the sources of that day, and the project may have gained others since.
    private static FactorE4 LeverageOfExample(PrintedText printed)
    {
        var junior = long.Parse(Example().Match(printed.All).Groups[1].Value, CultureInfo.InvariantCulture);
        return new(junior == 0 ? 1_000 * FactorOne : (1_000 - junior) * FactorOne / junior);
    }

    private static DateOnly DayOf(string? text) =>
        DateOnly.ParseExact(text ?? "", "d MMMM yyyy", CultureInfo.InvariantCulture);

    // Longer texts could hide whole clauses, and a long word is slow to break into lines.
    private static string? Short(string? text, int charsMax = 400) => text?.Length <= charsMax ? text : null;

    [GeneratedRegex(@"^growr-investor-contract/([0-9]{1,6})\z")]
    private static partial Regex Template();

    [GeneratedRegex(@"or complain at any time\. (.{1,400}?) If our answer does not help you,")]
    private static partial Regex Contact();

    [GeneratedRegex("If no money has reached us by ([^,]{1,20}),")]
    private static partial Regex LastDay();

    [GeneratedRegex(@"^Investor contract You, the investor, give money to (?<lender>.{1,400}?) \(""we""\) "
        + @"for the project (?<project>.{1,400}?)\. We lend it")]
    private static partial Regex Opening();

    [GeneratedRegex(@"^(?<name>.{1,800}), (?<country>[A-Z]{2})\z")]
    private static partial Regex Party();

    [GeneratedRegex("from the project, ([0-9]{1,3}) of junior and ")]
    private static partial Regex Example();

    // A letter that is not printed as typed, such as an emoji, changes how all lines break. So does this invisible one.
    private static readonly string[] LetterMarks = ["", "\u200B"];

    private const long FactorOne = 10_000;
    private const string OfCompany = "You invest as this company";
    private const int TermsCharsMax = 2_200;
}
