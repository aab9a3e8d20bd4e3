using Growr.Actors.Funding;
using Growr.Actors.Identity.Trust;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Features.Accounts;
using Growr.Features.Credentials;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Live;
using Growr.Features.Loans;
using Growr.Features.Network.Remote;
using Growr.Features.OpenId;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Sheets;
using Growr.Features.Tenancy;

namespace Growr.Web.Api.Types;

/// <summary>What records that clients read are called in the schema.</summary>
internal static class TypeNames
{
    public static string Of(Type type) =>
        !type.IsGenericType ? Other.GetValueOrDefault(type, type.Name)
        : Of(type.GenericTypeArguments[0]) + (type.GetGenericTypeDefinition() == typeof(Edge<>) ? "Edge" : "Page");

    private static readonly Dictionary<Type, string> Other = new()
    {
        [typeof(CapitalView)] = "FundingAccount",
        [typeof(CashFloatOf)] = "CashFloat",
        [typeof(ClusterMemberView)] = "ClusterMember",
        [typeof(CredentialOfferView)] = "CredentialOffer",
        [typeof(CredentialView)] = "Credential",
        [typeof(DocumentView)] = "Document",
        [typeof(FollowedBook)] = "Book",
        [typeof(ForeignRequestView)] = "ForeignRequest",
        [typeof(FundingRowView)] = "FundingEntry",
        [typeof(FundingSourceView)] = "ProjectFunding",
        [typeof(GroupView)] = "Group",
        [typeof(IntentView)] = "Intent",
        [typeof(LoanEventView)] = "LoanEvent",
        [typeof(LoanView)] = "Loan",
        [typeof(OrganizationView)] = "Organization",
        [typeof(PairwiseName)] = "PairwiseDid",
        [typeof(PaymentView)] = "Payment",
        [typeof(PresentationRequestView)] = "PresentationRequest",
        [typeof(ProjectShown)] = "Project",
        [typeof(ReceiptView)] = "FundingReceipt",
        [typeof(RecordOverview)] = "CreditRecord",
        [typeof(RemoteIntentView)] = "RemoteIntent",
        [typeof(RepaymentPlanView)] = "RepaymentPlan",
        [typeof(ReversalView)] = "Reversal",
        [typeof(SecondFactorView)] = "SecondFactor",
        [typeof(SessionView)] = "Session",
        [typeof(ShownLine)] = "SheetLine",
        [typeof(ShownSheet)] = "Sheet",
        [typeof(SignedInView)] = "SignedIn",
        [typeof(Trusted)] = "TrustedIssuer",
    };
}
