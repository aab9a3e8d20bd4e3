using GraphQL.Types;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Web.Api;

namespace Growr.Host.Tests.Web.Api;

public sealed class SchemaTests
{
    private static readonly string Approved = Path.Combine(Sources.Root, "src/Growr.Web/Api/schema.graphql");

    [Fact]
    public void The_schema_is_what_schema_graphql_says()
    {
        var text = new GrowrSchema(Composition.Features).Text().ReplaceLineEndings("\n");
        if (Environment.GetEnvironmentVariable("GROWR_APPROVE") == "1") File.WriteAllText(Approved, text);
        Assert.Equal(File.ReadAllText(Approved), text);
    }

    [Fact]
    public void A_list_that_may_grow_comes_page_by_page()
    {
        var schema = new GrowrSchema(Composition.Features);
        schema.Initialize();
        var whole = schema.Query.Fields.Where(field => field.ResolvedType is NonNullGraphType { ResolvedType: ListGraphType } or ListGraphType).Select(field => field.Name).Order(StringComparer.Ordinal);
        // Each has a limit of its own: what was asked for, a few processes, 120 instalments a plan, 500 issuers, 64 credentials, what waits for one person, a user's organization, one person's sessions, 50 layouts, nine kinds,
        // one import for each project, 120 months, an organization's currencies, ten webhooks, one rail for each provider, twelve closings a year,
        // two rates for each currency, 20 escrows, 50 offers, 20 partners, 100 answers about debts, 500 agents,
        // 100 draws, 40 due days, 50 namesakes, five kinds of limits.
        Assert.Equal(["_entities",
            "alikeCollateral", // only pairs from before 2.0.0
            "borrowerDebts", "capitalDues", "cardShares",
            "chargesOwed", // two for each currency
            "clusterMembers",
            "collateral", // of one loan, or of 100
            "collectionsByMonth", "debtAnswers",
            "exchangeRates", "getSchedule",
            "getTrustedIssuers",
            "guaranteeTasks", "guarantees", // those of 100 loans, and of one person
            "importProposals",
            "laterHosts", // at most 100
            "lenderPictures", // two for each of 100 lenders
            "lendingFigures", "listEndingEscrows", "listVC", "loanOffers",
            "loanSample",
            "moneyBalances", "monthClosings",
            "monthEnds", // twelve for each currency
            "monthsToConfirm",
            "movedLenders", // at most 20
            "myCodes", "myOrganizations", "namesakes", "nearLimits", "partners", "pauses",
            "paymentWays", "payoutRails",
            "pledges", // those of one group, or that wait for an admin
            "rails", "ratesToConfirm", "restoreHolds",
            "securityListProposals", // one of each kind
            "sessions", "statementLayouts", "uncheckedTokens", "vcOffers", "waitingCredentials",
            "walletBalances", "walletWays", "webhooks"], whole);
    }

    /// <summary>By which <see cref="ForeignIdTests"/> knows what to try.</summary>
    [Fact]
    public void What_is_called_an_id_has_the_type_ID()
    {
        var schema = new GrowrSchema(Composition.Features);
        schema.Initialize();
        var named = from type in schema.AllTypes.OfType<IComplexGraphType>()
                    from field in type.Fields
                    from one in (field.Arguments ?? []).Select(argument => (argument.Name, Type: argument.ResolvedType!)).Append((field.Name, Type: field.ResolvedType!))
                    where one.Name == "id" || one.Name.EndsWith("Id", StringComparison.Ordinal)
                    select $"{type.Name}.{field.Name}: {one.Name}: {one.Type.ToString()!.TrimEnd('!')}";
        Assert.All(named, one => Assert.EndsWith(": ID", one, StringComparison.Ordinal));
    }
}
