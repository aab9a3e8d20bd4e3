using System.Globalization;
using System.Reflection;
using System.Text.RegularExpressions;
using Growr.Actors.Accounting;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Investing;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Actors.Statements;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Wording;
using Growr.Features.Credentials;
using Growr.Features.Exports;
using Growr.Features.Help;
using Growr.Features.Live;
using Growr.Features.Rails.Providers;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>Every text that a page can ask the files of words for.</summary>
internal static partial class PortalTexts
{
    public static string Folder => Path.Combine(Sources.Root, "src", "Growr.Web", "Portals");

    public static IReadOnlyList<string> All { get; } =
        [.. Written().Concat(Codes().Select(Words.KeyOf)).Concat(Others()).Distinct().Order(StringComparer.Ordinal)];

    private static IEnumerable<string> Written() =>
        from file in Directory.EnumerateFiles(Folder, "*", SearchOption.AllDirectories)
            .Append(Path.Combine(Sources.Root, "src/Growr.Features/Core/Wording/Words.cs"))
            .Append(Path.Combine(Sources.Root, "src/Growr.Features/Documents/AccountStatement.cs"))
            .Concat(Directory.EnumerateFiles(
                Path.Combine(Sources.Root, "src/Growr.Features"), "*Proposal.cs", SearchOption.AllDirectories))
        where Path.GetExtension(file) is ".cs" or ".razor"
        from match in Text().Matches(File.ReadAllText(file))
        from text in match.Groups["text"].Captures
        select text.Value;

    private static IEnumerable<string> Codes()
    {
        Type[] shown =
        [
            typeof(Growr.Features.MemberFiles.AttachmentKind), typeof(Growr.Actors.Lending.CollateralKind),
            typeof(Channel), typeof(ClusterMemberState), typeof(CredentialState),
            typeof(Growr.Features.MemberFiles.Gender),
            typeof(DateOrder), typeof(HiddenAnswer),
            typeof(DecimalSeparator), typeof(FundingKind), typeof(FundingRowStatus), typeof(FundingStatus),
            typeof(HelpKind), typeof(IntentStatus), typeof(LoanStatus), typeof(LoanType), typeof(LocalStatus),
            typeof(MemberOutcome), typeof(OrganizationKind), typeof(OrganizationStatus), typeof(PaymentDirection),
            typeof(PaymentRail), typeof(PeriodUnit), typeof(ProfileReason), typeof(ProjectStatus), typeof(ReconciledAs),
            typeof(ServiceStatus), typeof(StatusReason), typeof(Tranche), typeof(UserStatus), typeof(UserType),
            typeof(Weekday), typeof(MessageKind), typeof(ArrivalDoubt), typeof(PayoutDoubt),
        ];
        var history = File.ReadAllText(Path.Combine(Sources.Root, "src", "Growr.Actors", "Books", "LoanBook.cs"));
        return
        [
            .. shown.SelectMany(Enum.GetNames), .. ExportTables.Names, .. RegisterTables.Names,
            .. AllBooks.Kinds.Select(kind => kind.Name),
            $"{ArrivalStatus.Unchecked}", $"{ArrivalStatus.Returning}",
            .. typeof(ApprovalRule).GetFields().Select(rule => rule.Name).Except([ApprovalRule.RelaxingPolicy.Name]),
            .. Enum.GetNames<PayoutStatus>().Select(status => $"Payout{status}"),
            .. MoneyProviders.All.SelectMany(kind => kind.Settings.Select(setting => setting.Name)),
            "capitalDescriptor", "loansDescriptor", "connection", "payoutsUpTo", "payoutsPerDay", "xpub",
            .. EventType().Matches(history).Select(match => match.Groups[1].Value),
            .. CredentialCategory.All.SelectMany(category =>
                category.Fields.SelectMany(claim => claim.Choices.Append(claim.Name)).Append(category.Name)),
        ];
    }

    private static IEnumerable<string> Others() =>
    [
        .. CultureInfo.InvariantCulture.DateTimeFormat.AbbreviatedMonthNames.Take(12),
        .. from member in typeof(LedgerAccount).GetFields(BindingFlags.Public | BindingFlags.Static)
           let account = (LedgerAccount)member.GetValue(null)!
           select account.Name,
        .. Enum.GetNames<LoanClass>(),
    ];

    [GeneratedRegex("""\b(T|[Ww]ords)\[\s*"(?<text>[^"]+)"|"(?<text>\{0\} [^"]+)",\s*"(?<text>\{0\} [^"]+)"\)""")]
    private static partial Regex Text();

    [GeneratedRegex("=> \"([A-Z_]+)\",")]
    private static partial Regex EventType();
}
