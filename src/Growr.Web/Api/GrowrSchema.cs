using System.Collections.Frozen;
using System.Runtime.CompilerServices;
using GraphQL.Resolvers;
using GraphQL.Types;
using Growr.Node.Hosting;
using Growr.Web.Api.Federation;
using Growr.Web.Api.Types;

namespace Growr.Web.Api;

/// <summary>
/// The API as clients see it: a field for each use case. <c>schema.graphql</c> beside this file is its text, and a test
/// keeps the two together.
/// </summary>
internal sealed class GrowrSchema : Schema
{
    private static readonly ConditionalWeakTable<NodeFeatures, Lazy<GrowrSchema>> Made = [];

    public GrowrSchema(NodeFeatures features)
    {
        var query = Root("Query",
            "Everything that you can read. What you may not see is answered as if it did not exist.");
        var mutation = Root("Mutation", "Everything that you can change. Each field takes a `commandId`, so that a "
            + "request can be repeated safely.");
        var live = Root("Subscription", "Changes that the node sends as they happen, by graphql-sse.");
        var types = new RecordTypes();
        var fields = new UseCaseFields(types);
        var useCases = UseCaseInfo.In(features).ToList();
        foreach (var info in useCases)
            (info.IsCommand ? mutation : info.IsSubscription ? live : query).AddField(fields.Of(info));
        Essential = useCases.Where(info => info.IsEssential).Select(info => info.Name).ToFrozenSet();
        new LinkedFields(types).AddAll();
        FederationFields.Add(this, query, types);
        (Query, Mutation, Subscription) = (query, mutation, live);
        // Of the specification since October 2021; tools ask for all three.
        Features.RepeatableDirectives = Features.DeprecationOfInputValues = true;
        RegisterVisitor(new IntrospectionAdditions());
        FieldMiddleware.Use(AnswerLength.Counted);
        // Middleware comes to the fields that types have themselves; __typename is none of them.
        var counted = AnswerLength.Counted(TypeNameMetaFieldType.Resolver!.ResolveAsync);
        TypeNameMetaFieldType.Resolver = new FuncFieldResolver<object>(context => counted(context));
    }

    /// <summary>The one that all nodes with these features share, ready for requests.</summary>
    public static GrowrSchema Of(NodeFeatures features) => Made.GetValue(features, _ => new(() =>
    {
        var schema = new GrowrSchema(features);
        schema.Initialize();
        return schema;
    })).Value;

    /// <summary>The fields that no quota stops.</summary>
    public IReadOnlySet<string> Essential { get; }

    /// <summary>As text, in an order that does not depend on the order of the code.</summary>
    public string Text() => FederationFields.TextOf(this);

    private static ObjectGraphType Root(string name, string description) =>
        new() { Name = name, Description = description };
}
