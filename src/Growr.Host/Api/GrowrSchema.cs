using Growr.Host.Accounts;
using Growr.Host.Api.Accounts;
using Growr.Host.Api.Credentials;
using Growr.Host.Api.Federation;
using Growr.Host.Api.Funding;
using Growr.Host.Api.Investing;
using Growr.Host.Api.Live;
using Growr.Host.Api.Loans;
using Growr.Host.Api.OpenId;
using Growr.Host.Api.Payments;
using Growr.Host.Api.Projects;
using Growr.Host.Api.Registers;
using Growr.Host.Api.Statements;
using Growr.Host.Api.Tenancy;
using Growr.Host.Node;
using GraphQL;
using GraphQL.Resolvers;
using GraphQL.Types;

namespace Growr.Host.Api;

/// <summary>The API as clients see it; <c>schema.graphql</c> beside this file is its text, and a test keeps the two together.</summary>
internal sealed class GrowrSchema : Schema
{
    public GrowrSchema(GrowrNode node, AccountServices accounts, SetupCode setup, OpenIdDesks openId, LiveNews news, ApiMetrics? metrics = null, WaysIn? waysIn = null)
    {
        var types = new RecordTypes();
        var query = new Gate(new ObjectGraphType { Name = "Query",
            Description = "Everything that you can read. What you may not see is answered as if it did not exist." });
        var live = new Gate(new ObjectGraphType { Name = "Subscription",
            Description = "Changes that the node sends as they happen, by graphql-sse." });
        var mutation = new Gate(new ObjectGraphType { Name = "Mutation",
            Description = "Everything that you can change. Each field takes a `commandId`, so that a request can be "
                + "repeated safely." }, () => accounts.Audit,
            (caller, field) => node.Tenancy.Quotas.AdmitCommandAsync(caller, field));
        metrics ??= new ApiMetrics();
        var desk = Desk = new LendingDesk(node, accounts, metrics, new OfficeRegisters(node, accounts, metrics));
        AccountFields.Add(query, mutation, types, accounts, new Borrowers(node, accounts), setup, waysIn ?? new WaysIn(0));
        SecondFactorFields.Add(mutation, types, accounts);
        MemberFields.Add(mutation, types, node, accounts);
        AuditFields.Add(query, types, accounts);
        MemberQueryFields.Add(query, types, node, accounts, desk.Registers);
        ProfileFields.Add(mutation, types, desk, openId);
        OrganizationFields.Add(query, mutation, types, node, accounts);
        OrganizationChangeFields.Add(query, mutation, types, node, accounts);
        TenancyFields.Add(query, mutation, types, node);
        ProjectFields.Add(query, mutation, types, desk);
        PublicProjectFields.Add(query, types, desk);
        IssuingFields.Add(query, mutation, types, node, accounts);
        WalletFields.Add(query, mutation, types, desk, openId);
        CustodyFields.Add(mutation, types, desk, openId);
        KeyFields.Add(mutation, node, accounts);
        TrustFields.Add(query, mutation, types, node);
        VerificationFields.Add(mutation, types, desk);
        ExplainFields.Add(query, types, node);
        NameFields.Add(query, mutation, types, desk);
        LoanFields.Add(query, mutation, types, desk);
        PaymentFields.Add(query, mutation, types, desk);
        ReconcileFields.Add(query, types, desk);
        LayoutFields.Add(query, mutation, types, desk);
        FundingFields.Add(query, mutation, types, desk);
        OpenIdFields.Add(query, mutation, types, desk, openId);
        PortfolioFields.Add(query, types, desk);
        IntentFields.Add(query, mutation, types, desk);
        RepaymentPlanFields.Add(query, types, desk);
        ReceiptFields.Add(query, types, desk);
        PerformanceFields.Add(query, types, desk);
        LiveFields.Add(query, live, types, news, desk);
        ClusterFields.Add(query, live, types, node);
        FederationFields.Add(this, query, types, desk);
        (Query, Mutation, Subscription) = (query.Root, mutation.Root, live.Root);
        // Of the specification since October 2021; tools ask for all three.
        Features.RepeatableDirectives = Features.DeprecationOfInputValues = true;
        RegisterVisitor(new IntrospectionAdditions());
        FieldMiddleware.Use(AnswerLength.Counted);
        // Middleware comes to the fields that types have themselves; __typename is none of them.
        TypeNameMetaFieldType.Resolver = new FuncFieldResolver<object>(new Func<IResolveFieldContext, ValueTask<object?>>(AnswerLength.Counted(TypeNameMetaFieldType.Resolver!.ResolveAsync)));
    }

    /// <summary>What its fields about lending share with other ways to the same.</summary>
    public LendingDesk Desk { get; }

    /// <summary>As text, in an order that does not depend on the order of the code.</summary>
    public string Text() => FederationFields.TextOf(this);
}
