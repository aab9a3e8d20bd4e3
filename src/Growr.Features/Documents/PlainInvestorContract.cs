using System.Diagnostics;
using System.Globalization;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Node.Documents;
using static Growr.Features.Documents.AgreementLanguage;

namespace Growr.Features.Documents;

/// <summary>
/// What an investor and an organization sign before money comes, in sentences for people who have never invested. What
/// does not apply is left out. The text of a version never changes, because its bytes are signed: other words get
/// another.
/// </summary>
internal static class PlainInvestorContract
{
    /// <summary>The first text in plain words.</summary>
    public const int Version = 3;

    /// <summary>The same with a section on rates and confirmations, where the node finds the money itself.</summary>
    public const int WatchedVersion = 5;

    /// <summary>Its predecessor, which sets no time by which a payment must be mined.</summary>
    public const int FirstWatchedVersion = 4;

    /// <summary>Versions 3 and 5 for junior capital that shares profit and loss by time.</summary>
    public const int ByTimeVersion = 6, WatchedByTimeVersion = 7;

    /// <summary>Versions 3 and 5 with senior terms, the name of a company, or both.</summary>
    public const int TermsVersion = 8, WatchedTermsVersion = 9;

    /// <summary>Versions 6 and 7 with the name of a company.</summary>
    public const int NamedByTimeVersion = 10, WatchedNamedByTimeVersion = 11;

    /// <summary>Versions 8 and 9 with revised senior terms.</summary>
    public const int RevisedVersion = Commitment.RevisedTermsVersion, WatchedRevisedVersion = 13;

    /// <summary>Versions 3, 5, 6 and 7 under which costs are a debt, with or without revised terms or a name.</summary>
    public const int CostsVersion = 14, WatchedCostsVersion = 15,
        CostsByTimeVersion = 16, WatchedCostsByTimeVersion = 17;

    public static int CostsVersionFor(bool isWatched, bool sharesByTime) => sharesByTime
        ? isWatched ? WatchedCostsByTimeVersion : CostsByTimeVersion
        : isWatched ? WatchedCostsVersion : CostsVersion;

    public static bool Exists(int version) => version is >= Version and <= WatchedCostsByTimeVersion;

    public static bool SharesByTime(int? version) =>
        version is ByTimeVersion or WatchedByTimeVersion or NamedByTimeVersion or WatchedNamedByTimeVersion
            or CostsByTimeVersion or WatchedCostsByTimeVersion;

    /// <param name="version">Of the text, as the contract has it.</param>
    /// <param name="contract">Who gives how much.</param>
    /// <param name="taker">The organization.</param>
    /// <param name="takerDid">What it signs with.</param>
    /// <param name="project">What the money is for.</param>
    /// <param name="source">How it comes.</param>
    public static SignableDocument Of(int version, InvestorContract contract, Organization taker, string takerDid,
        ProjectView project, FundingSource source)
    {
        if (!Exists(version))
            throw new UnreachableException($"There is no investor contract of version {version}.");
        var names = $"{taker.LegalName}{taker.Name}{taker.HelpContact}{project.Offer.Name}{source.Terms}"
            + $"{source.Bank?.Name}{source.Bank?.Account}{source.FundingAddress}{source.TokenName}"
            + $"{contract.Creditor?.LegalName}{contract.Creditor?.RegistrationNumber}{contract.Creditor?.Account}";
        var pdf = new PdfDocument(PdfDocument.IsLatin(names) ? null : new PdfLetters()) { IsSandbox = taker.IsSandbox };
        pdf.Title("Investor contract");
        pdf.Paragraph($"You, the investor, give money to {taker.LegalName} (\"we\") for the project "
            + $"{project.Offer.Name}. We lend it to the borrowers of this project, and pay you back from what they pay "
            + "back. If anything is unclear, ask us before you sign.");
        pdf.Section("You can lose this money",
            "If borrowers do not pay back their loans, or if we can no longer do our work, you can lose a part of your "
                + "money or all of it. Do not give more than you can afford to lose.",
            "This is not a savings account. Nobody guarantees that you get your money back or that you earn anything, "
                + "and no deposit insurance pays for a loss.",
            "You may not get your money when you need it: nobody has to pay you early or to take over this contract.");
        Facts(pdf, contract, project.Offer, source);
        Paying(pdf, contract, project.Offer, source);
        if (IsWatched(version))
            pdf.Section("When and how your payment counts", Counting(version, contract.Amount.Currency));
        if (IsWatched(version) && source.ArbiterKey is { } arbiter) Escrowing(pdf, arbiter);
        if ((SharesByTime(version) ? Sharing : Earning(contract.Amount, source)) is { Count: > 0 } earning)
            pdf.Section("What you can earn", earning);
        Ranks(pdf, contract.Amount.Currency, project, source);
        if (contract.Terms is { } days)
            ContractDays.Write(pdf, days, contract.Amount, PayingBack(contract), version);
        else
            pdf.Section("When and how you get money back", Returning(project.Offer, PayingBack(contract)));
        if (version >= CostsVersion)
            pdf.Section(ContractDays.RevisedHeading, Costs);
        Terms(pdf, source.Terms);
        pdf.Section("Questions and complaints",
            "You can ask us about your money or complain at any time. " + (taker.HelpContact is { } help
                ? $"{help.TrimEnd('.')}."
                : "Talk to the person who invited you, or come to our office."),
            "If our answer does not help you, you can go to the authority that protects investors in your country.");
        pdf.Section("What we record, and who can see it", Records(source.NetworkName));
        Details(pdf, contract, taker, takerDid, project, source);
        var title = $"Investor contract {contract.IntentId}";
        var at = new DateTimeOffset(contract.On, TimeOnly.MinValue, TimeSpan.Zero);
        return new SignableDocument(title, pdf.Write(title, at));
    }

    private static bool IsWatched(int? version) =>
        version is FirstWatchedVersion or WatchedVersion or WatchedByTimeVersion or WatchedTermsVersion
            or WatchedNamedByTimeVersion or WatchedRevisedVersion or WatchedCostsVersion or WatchedCostsByTimeVersion;

    private static void Facts(PdfDocument pdf, InvestorContract contract, ProjectOffer offer, FundingSource source)
    {
        pdf.Heading("The main facts");
        pdf.Row("You give", English.Text(contract.Amount));
        var payBy = contract.Terms?.FirstPrincipalOn() is { } first && first < offer.EndDate ? first : offer.EndDate;
        pdf.Row("Pay by", $"{English.Day(payBy)}, but only after you and we have signed");
        pdf.Row("You can earn", source switch
        {
            { Tranche: Tranche.Junior } => "A share of what is left when everybody has their money back. That can be "
                + "nothing.",
            { InterestRate.IsZero: true } => "Nothing: you get back what you gave, and no more",
            _ => $"{source.InterestRate} % a year, if borrowers pay back enough",
        });
        pdf.Row("You get money back", contract.Terms is { } terms
            ? $"On fixed days until {English.Day(terms.Days[^1].On)}, if the project has the money"
            : "When borrowers have paid back. There is no fixed day.");
        pdf.Row("If loans are lost", source.Tranche == Tranche.Junior
            ? "You lose first: your money is junior capital"
            : "You lose after others: your money is senior capital");
    }

    private static void Paying(PdfDocument pdf, InvestorContract contract, ProjectOffer offer, FundingSource source)
    {
        pdf.Keep(lines: 14);
        pdf.Heading("How to pay");
        var isWatched = IsWatched(contract.TextVersion);
        var (amount, smallest, network) = (contract.Amount, source.FundingMinAmount, source.NetworkName);
        pdf.Paragraph($"Pay {English.Text(amount)} " + (amount.MinorUnits / 2 < smallest.MinorUnits
            ? "in one payment"
            : $"in one payment, or in several of at least {English.Text(smallest)} each")
            + (source.TokenName == amount.Currency.Code
                ? "."
                : isWatched ? $". You pay in {source.TokenName}: the page of your investment shows how much."
                : $". You pay in {source.TokenName}: ask us on that day how much it is."));
        if (source.Bank is { } bank)
        {
            pdf.Row("To", bank.Name);
            pdf.Row("Account", bank.Account);
            if (bank.CreditorReference is { Length: > 0 } reference) pdf.Row("Reference", reference);
            pdf.Row(bank.CreditorReference is { Length: > 0 } ? "Message, if possible" : "Reference",
                $"{contract.IntentId} (if this is too long, its first {ReferenceStart} characters)");
        }
        else if (source.FundingAddress is { } address)
        {
            pdf.Row("Address", address);
            pdf.Row("Network", $"{network}. Send only {source.TokenName}, and only over this network: anything else is "
                + "lost.");
            pdf.Row("Reference", $"{contract.IntentId} (tell us this and the number of your payment "
                + (isWatched ? "if you get no receipt)" : "when you have paid)"));
        }
        else if (isWatched) pdf.Paragraph($"Pay over {network}, with an invoice from the page of your investment.");
        else pdf.Paragraph($"Ask us for the bank account. The reference is {contract.IntentId}.");
        pdf.Paragraph("If anybody tells you to pay to another place, do not pay. Ask us first, in person or by a phone "
            + "number that you already know.");
        pdf.Paragraph($"If no money has reached us by {English.Day(offer.EndDate)}, this contract ends, unless we "
            + "let the project go on. If the project cannot take your money when it comes, it earns nothing, and you "
            + "get it back.");
        pdf.Paragraph("You can change your mind until your money has reached us. You do not need a reason, and it "
            + "costs nothing.");
    }

    private static IReadOnlyList<string> Counting(int version, Currency currency) =>
    [
        "Your payment counts when the network has confirmed it, and you get a signed receipt. If the network takes it "
            + "back, it does not count until it is confirmed again.",
        $"We keep this contract in {currency}. If you pay in other money, the rate that we show you holds if we see "
            + "your payment within 15 minutes" + (version == FirstWatchedVersion
                ? ". A later payment gets the rate of the time when it is counted."
                : ", and the network first confirms it within 6 more hours. It holds once, for the amount that we "
                    + "show. Any other money gets the rate of the time when it is counted."),
        $"From then on we carry the risk that the rate changes: what we owe you stays the same in {currency}. So you "
            + "can get back more or fewer coins than you paid.",
    ];

    private static void Escrowing(PdfDocument pdf, string arbiterKey)
    {
        pdf.Section("Paying through an escrow",
        [
            "The only other place to which you may pay is an escrow that you open on the page of your investment. "
                + "Check its address in your own wallet first. Money in it does not count and earns nothing.",
            "You, we and an arbiter each have a key to it. Any two can move the money, so we and the arbiter can do "
                + "that without you. Ask the arbiter whether the key below is theirs.",
            "What is still there after 4,320 blocks, about 30 days, you can take back alone. If you change your mind "
                + "before then, we or the arbiter must sign too. The fee of the network is taken from your money.",
            "When money moves from the escrow to us, it gets the rate of the time when we prepared that transfer, if "
                + "two signatures are handed in within a day.",
        ]);
        pdf.Row("Key of the arbiter", arbiterKey);
    }

    private static IReadOnlyList<string> Sharing =>
    [
        "There is no fixed yield. Senior capital gets its yield first. The remaining profit or loss belongs to junior "
            + "capital.",
        "You share only the profit and loss of the time in which your money is in the project. At the end of each "
            + "day on which junior capital comes or goes, the result until then is shared among those who were there "
            + "before, by what each part is worth.",
        "Interest counts when a borrower pays it, and a loan counts as lost when we write it off. So you can lose by "
            + "loans that are late already, and your money covers whatever senior capital still lacks.",
        "If a lost loan is paid after all, it first restores capital that was lost. If you got a part of your money "
            + "back before the others, that part still counts when a loss is shared.",
        Tax,
    ];

    private static IReadOnlyList<string> Earning(Money amount, FundingSource source)
    {
        if (source.Tranche == Tranche.Junior)
            return
            [
                "There is no fixed yield. First, senior capital gets its yield and its money, and junior capital gets "
                    + "its money. What is left then is shared by those who gave junior capital: who gave more gets "
                    + "more.",
                Tax,
            ];
        if (source.InterestRate.IsZero) return [];
        var year = TrancheClaims.SeniorInterestFor(amount, source.InterestRate, DaysOfExample);
        return
        [
            $"Your money earns {source.InterestRate} % a year from the day it reaches us until the day you get it "
                + "back. Each day counts as 1/360 of a year. Only the part counts that you have not got back yet.",
            $"An example: {English.Text(amount)} can earn {English.Text(year)} in {DaysOfExample} days, if "
                + "borrowers pay back enough.",
            Tax,
        ];
    }

    private static void Ranks(PdfDocument pdf, Currency currency, ProjectView project, FundingSource source)
    {
        pdf.Keep(lines: 13);
        pdf.Heading("Who is paid first, and who loses first");
        pdf.Paragraph("The project can have two kinds of money: junior and senior capital. What borrowers pay back goes "
            + "to senior capital first. So junior capital loses first, and senior capital loses when all junior capital "
            + $"is lost. Yours is {(source.Tranche == Tranche.Junior ? "junior" : "senior")} capital.");
        if (source.LeverageFactor is { } factor)
            pdf.Paragraph($"When your money comes, there can be at most {factor} times as much senior as junior "
                + "capital.");
        var (junior, senior) = LossExample.Shares(project, source);
        pdf.Paragraph($"An example without interest: borrowers got {Whole(junior + senior)} {currency} from the "
            + $"project, {Whole(junior)} of junior and {Whole(senior)} of senior capital. This is who loses how much:");
        pdf.Cells(isHead: true, "Not paid back", "Junior capital loses", "Senior capital loses");
        foreach (var (lost, ofJunior, ofSenior) in LossExample.Rows(junior, senior))
            pdf.Cells(isHead: false, Whole(lost), Whole(ofJunior), Whole(ofSenior));
    }

    private static IReadOnlyList<string> Returning(ProjectOffer offer, string payingBack)
    {
        var (unit, every) = (offer.LoanTerms.PeriodUnit, offer.LoanTerms.PeriodEvery);
        var last = Actors.Common.Calendar.Step(offer.EndDate, unit, every, offer.LoanMaxDuration);
        return
        [
            $"The project gives loans until {English.Day(offer.EndDate)}, and can lend again what borrowers have "
                + $"paid back. The last payments of borrowers are planned for {English.Day(last)} at the latest. "
                + "It can take longer: borrowers can pay late, and we can let the project go on.",
            "If there is not enough for all who gave the same kind of capital, each gets a part. Who is owed more gets "
                + "more.",
            payingBack,
        ];
    }

    private static IReadOnlyList<string> Costs =>
    [
        "We bear our own costs, such as wages and bank charges, and any cash that is stolen or missing. They come "
            + "first from the money that we keep outside our projects, and then from our own capital and income in "
            + "them. This can lower our junior capital in this project, and so the cover of senior capital.",
        "If your money has covered any of it, we owe you that amount, and you can see this debt. It does not count "
            + "as cash or as cover. Until it is repaid or written off, we take no capital or income out of any "
            + "project.",
        "We can write this debt off. You then see it as a loss, and junior capital loses first. Our cash in projects "
            + "without investors still goes to make up for it.",
    ];

    private static string PayingBack(InvestorContract contract) => contract.Creditor is null
        ? "We pay to the account or address that you gave us with your amount. It is not on this paper."
        : "We pay to your account or address at the end of this paper. If you give us a new one, we pay there once we "
            + "have confirmed it.";

    /// <summary>What the organization has written for this source, line by line.</summary>
    private static void Terms(PdfDocument pdf, string terms)
    {
        var lines = terms.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        if (lines.Length == 0) return;
        pdf.Section("What we have also agreed", lines[0]);
        foreach (var line in lines.Skip(1)) pdf.Paragraph(line);
    }

    private static IReadOnlyList<string> Records(FundingNetwork network) =>
    [
        "We record this contract, what you pay and what you get back. You can see this record, and so can those of our "
            + "staff who work with investors.",
        "You can see how the loans of the project do, but not who the borrowers are.",
        network is FundingNetwork.Bitcoin or FundingNetwork.Rootstock
            ? $"Payments over {network} are public: everybody can see their amounts, days and addresses, but not your "
                + "name."
            : "Others can see figures about the project, such as the month and the rounded amount of a payment, but "
                + "not who paid.",
        "When everything is paid, you can have your name and contact deleted. The record of this contract stays, with "
            + "your messages and the account or address that you gave us.",
    ];

    private static void Details(PdfDocument pdf, InvestorContract contract, Organization taker, string takerDid,
        ProjectView project, FundingSource source)
    {
        pdf.Keep(lines: contract.Creditor is null ? 17 : 21);
        pdf.Heading("Details and signatures");
        if (contract.Creditor is { } company)
        {
            pdf.Paragraph("You invest as this company. Its name stays on this paper, even if you are erased.");
            pdf.Row("Investor", $"{company.LegalName}, {company.Country}");
            if (company.RegistrationNumber is { } number) pdf.Row("Registration number", number);
            pdf.Row("We repay to", company.Account);
        }
        else pdf.Paragraph("Your name is not on this paper. You and we each have a key instead.");
        pdf.Row("Organization", $"{taker.LegalName} ({taker.Name}), {taker.Country}");
        pdf.Row("Our key", takerDid);
        pdf.Row("Your key", contract.InvestorDid);
        pdf.Row("Contract number", contract.IntentId);
        pdf.Row("Project", $"{project.Offer.Name} ({project.Key})");
        pdf.Row("Source of the money", source.Id);
        pdf.Row("Made on", English.Day(contract.On));
        pdf.Row("Text of this paper", $"growr-investor-contract/{contract.TextVersion}");
        pdf.Paragraph("You and we sign this file with these keys. The signatures are kept beside it (JWS, RFC 7515, "
            + "appendix F), and its SHA-256 is in our funding book with your payment. Anybody can check them: growr "
            + "document verify FILE --signature FILE");
    }

    private static string Whole(long number) => number.ToString("N0", CultureInfo.InvariantCulture);

    private const string Tax = "You may have to pay tax on what you earn.";
    private const int DaysOfExample = 365;
    private const int ReferenceStart = 8;
}
