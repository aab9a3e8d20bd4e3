using Growr.Actors.Funding;
using Growr.Actors.Identity.Trust;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Host.UseCases;
using Growr.Host.UseCases.Accounts;
using Growr.Host.UseCases.Credentials;
using Growr.Host.UseCases.Funding;
using Growr.Host.UseCases.Investing;
using Growr.Host.UseCases.Live;
using Growr.Host.UseCases.Loans;
using Growr.Host.UseCases.OpenId;
using Growr.Host.UseCases.Payments;
using Growr.Host.UseCases.Projects;
using Growr.Host.UseCases.Tenancy;

namespace Growr.Host.Api;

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
        [typeof(RepaymentPlanView)] = "RepaymentPlan",
        [typeof(ReversalView)] = "Reversal",
        [typeof(SecondFactorView)] = "SecondFactor",
        [typeof(SessionView)] = "Session",
        [typeof(SignedInView)] = "SignedIn",
        [typeof(Trusted)] = "TrustedIssuer",
    };
}
