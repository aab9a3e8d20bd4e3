using System.Text;
using System.Text.RegularExpressions;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Wording;
using Growr.Features.Documents;
using Growr.Hypercore.Crypto;
using Growr.Node.Documents;

namespace Growr.Host.Tests.Features.Documents;

/// <summary>Parties and papers that are always the same.</summary>
internal static partial class DocumentSamples
{
    public static readonly Currency Kes = Currency.Parse("KES");
    public static readonly DateTimeOffset SignedAt = new(2026, 3, 2, 9, 30, 0, TimeSpan.Zero);
    public static readonly ISigner Lender = Signer(1);
    public static readonly ISigner Borrower = Signer(2);
    public static readonly ISigner Investor = Signer(3);

    public static readonly Organization Organization = new()
    {
        Id = new TenantId("ahero"),
        Name = "Ahero",
        LegalName = "Ahero Growers (Cooperative) Ltd",
        Kind = OrganizationKind.Cooperative,
        Country = "KE",
        TimeZone = "Africa/Nairobi",
        Locale = "en",
        Currency = Kes,
    };

    public static SignableDocument Agreement(string project = "Irrigation", int months = 12, DueDates? dates = null) =>
        LoanAgreement.Of(Organization, Lender.Did(), project, Loan(months) with { DueDates = dates });

    public static readonly FundingSource SeniorSource = new()
    {
        Id = "senior",
        Type = FundingType.Bank,
        NetworkName = FundingNetwork.Bank,
        TokenName = "KES",
        Tranche = Tranche.Senior,
        InterestRate = RateE4.FromPercent(8),
        FundingMinAmount = Shillings(1_000_00),
        FundingMaxAmount = Shillings(900_000_00),
        Terms = "Repaid with the project's end.",
    };

    /// <param name="source">Where the money comes through; by default <see cref="SeniorSource"/>.</param>
    /// <param name="version">Of the text; null for the first two.</param>
    /// <param name="to">The organization.</param>
    /// <param name="project">Its name.</param>
    /// <param name="creditor">The company that invests.</param>
    public static SignableDocument Contract(FundingSource? source = null, int? version = null, Organization? to = null,
        string project = "Irrigation", Creditor? creditor = null)
    {
        var view = Project();
        return new InvestorContract("intent-7", Investor.Did(), Shillings(250_000_00), new DateOnly(2026, 2, 1))
        {
            TextVersion = version,
            Creditor = creditor,
            Terms = version is not (8 or 9 or (>= 12 and <= 15)) ? null : new SeniorTerms(
                [new(new(2026, 8, 1), RateE4.FromPercent(25)), new(new(2027, 2, 1), RateE4.FromPercent(75))], 30,
                RateE4.FromPercent(15), RateE4.FromPercent(110)),
        }.Write(to ?? Organization, Lender.Did(), view with { Offer = view.Offer with { Name = project } },
            source ?? SeniorSource);
    }

    /// <summary>What a reader sees, line after line.</summary>
    public static string TextOf(SignableDocument document) => string.Join(' ', Shown()
        .Matches(Encoding.Latin1.GetString(document.Content)).Select(one =>
            one.Groups[1].Value.Replace("\\", "", StringComparison.Ordinal)));

    public static SignableDocument Statement(
        LoanView loan, IReadOnlyList<AccountMovement> movements, string name = "Akinyi", Organization? lender = null) =>
        new AccountStatement(Words.Of(Translation.English), lender ?? Organization, loan, new(2026, 4, 2))
        {
            Borrower = name,
            LoanNumber = "030A-0CA7",
            Project = "Irrigation",
            Movements = movements,
        }.Write(SignedAt);

    private static ProjectView Project() => new(new ProjectKey("irrigation"), ProjectStatus.Activated, new ActorId("admin"), new ProjectOffer
    {
        Name = "Irrigation",
        StartDate = new DateOnly(2026, 1, 1),
        EndDate = new DateOnly(2026, 12, 31),
        Amount = Shillings(900_000_00),
        EligibilityCriteria = "{}",
        LoanMinDuration = 3,
        LoanMaxDuration = 12,
        LoanMinAmount = Shillings(5_000_00),
        LoanMaxAmount = Shillings(50_000_00),
        LoanTerms = new LoanTerms { Type = LoanType.Declining, InterestRate = RateE4.FromPercent(18) },
    }, 1, [], Shillings(0), 0, 1);

    public static Money Shillings(long cents) => new(cents, Kes);

    public static LoanView Loan(int months)
    {
        var terms = new LoanTerms { Type = LoanType.Declining, InterestRate = RateE4.FromPercent(18), DisbursementFeeRate = RateE4.FromPercent(2), CashBackRate = RateE4.FromPercent(1) };
        var contract = new LoanContract(terms, Shillings(20_000_00), months);
        var none = Shillings(0);
        return new LoanView
        {
            Key = new LoanKey("loan-1"),
            LoanRef = "ref-1",
            ProjectKey = new ProjectKey("irrigation"),
            OrganizationId = Organization.Id,
            UserDid = Borrower.Did(),
            VerifierDid = Lender.Did(),
            Status = LoanStatus.Approved,
            Terms = terms,
            ContractAmount = contract.Amount,
            Duration = months,
            DisbursementFee = contract.DisbursementFee,
            PayoutAmount = contract.Payout,
            PayoutTo = new PayoutTo(PaymentRail.Cash),
            AppliedOn = new DateOnly(2026, 3, 1),
            RepaidAmount = none,
            OutstandingAmount = none,
            OutstandingPrincipal = none,
            Penalties = none,
            CreditBalance = none,
            RecoveredAfterWriteOff = none,
            CashBack = none,
            CashBackDue = none,
            RiskDeposit = none,
            ScheduleVersion = 1,
            CriteriaVersion = 1,
            VerificationResultHash = new string('a', 64),
            DaysPastDue = 0,
            Bucket = ArrearsBucket.Current,
            RescheduledCount = 0,
            IsRescheduledNotCured = false,
            Version = 3,
        };
    }

    private static ISigner Signer(byte first) =>
        new Ed25519Signer(KeyPair.FromSeed([first, .. Enumerable.Range(1, KeyPair.SeedBytes - 1).Select(i => (byte)i)]));

    [GeneratedRegex(@"\(((?:[^()\\]|\\.)*)\) Tj")]
    private static partial Regex Shown();
}
