using GraphQL.Validation.Complexity;
using GraphQL.Validation.Errors.Custom;
using GraphQL.Validation.Rules.Custom;
using GraphQLParser.AST;

namespace Growr.Web.Api;

/// <summary>
/// What a document may cost, so that small texts cannot ask for much: its depth, and the sum over its fields, a list counting as often as
/// it may have items. Aliases and fragments count each time they are used. Documents about the schema alone have limits of their own.
/// </summary>
internal static class Cost
{
    /// <summary>Where a root field says what it costs by itself.</summary>
    public const string Key = "growr.cost";

    /// <summary>Where a root field says how many items it may have, when it has no page size to go by.</summary>
    public const string Items = "growr.items";

    public const int Field = 1;

    /// <summary>Twenty in one document: each goes through whole books, or asks places elsewhere.</summary>
    public const int Search = 5_000;

    /// <summary>Twenty in one document: each is written to disk, some twice, and noted in the audit log.</summary>
    public const int Change = 5_000;

    /// <summary>Three in one document: guessing takes as many requests as it takes elsewhere.</summary>
    public const int WayIn = 30_000;

    /// <summary>A full page of projects with everything they say costs 62,000.</summary>
    public const int Max = 100_000;

    /// <summary>The deepest answer there is, a fee inside the terms of a project in a page of projects, has 9 levels.</summary>
    public const int DepthMax = 10;

    /// <summary>
    /// For each type of the schema, as the cost of such a document grows with them. What tools ask first costs 2,400
    /// with everything that graphql-js can ask for. Fields of types of fields of types of fields cost more than 4,000.
    /// </summary>
    public const int SchemaMaxForType = 3_000;

    /// <summary>What tools ask first has 15 levels.</summary>
    public const int SchemaDepthMax = 15;

    /// <summary>What the field of a use case costs by itself.</summary>
    public static int Of(UseCaseInfo info) =>
        info.Access is { NeedsSession: false, Act: null } ? WayIn
        : info.IsCommand ? Change
        : info.IsCostly ? Search
        : Field;

    public static ComplexityValidationRule Rule()
    {
        var options = new ComplexityOptions { ValidateComplexityDelegate = Check };
        var usual = options.DefaultComplexityImpactDelegate;
        options.DefaultComplexityImpactDelegate = context =>
        {
            if (context.ParentType.Name.StartsWith("__", StringComparison.Ordinal)) return new FieldComplexityResult(1, ItemsOf(context.FieldDefinition.Name));
            var impact = usual(context);
            // A page of less than one item would take away from what others cost.
            impact = impact with { ChildImpactMultiplier = Math.Max(1, impact.ChildImpactMultiplier) };
            if (context.FieldDefinition.Metadata.TryGetValue(Items, out var items)) impact = impact with { ChildImpactMultiplier = (int)items! };
            return context.FieldDefinition.Metadata.TryGetValue(Key, out var cost) ? impact with { FieldImpact = impact.FieldImpact + (int)cost! } : impact;
        };
        return new ComplexityValidationRule(options);
    }

    /// <summary>True where no variable can change the cost: nothing is paged, skipped or in a fragment.</summary>
    public static bool IsFixed(GraphQLDocument document) =>
        document.Definitions is [GraphQLOperationDefinition operation] && IsFixed(operation.SelectionSet);

    // By these three arguments the rule guesses the length of a list.
    private static bool IsFixed(GraphQLSelectionSet? fields) => fields is null || fields.Selections.TrueForAll(one =>
        one is GraphQLField { Directives: null } field && IsFixed(field.SelectionSet)
        && field.Arguments?.Items.Exists(argument => argument.Name.StringValue is "first" or "last" or "id") != true);

    /// <summary>How many items the lists of a schema have, roughly.</summary>
    private static int ItemsOf(string field) => field switch
    {
        "types" => 100,
        "fields" or "inputFields" or "possibleTypes" or "interfaces" or "enumValues" => 10,
        "args" or "directives" => 3,
        _ => 1,
    };

    private static Task Check(ComplexityValidationContext context)
    {
        var isAboutSchema = context.ValidationContext.Operation.SelectionSet.Selections.All(one => one is GraphQLField { Name.StringValue: "__schema" or "__type" });
        var schemaMax = SchemaMaxForType * context.ValidationContext.Schema.AllTypes.Count;
        var (max, depthMax) = isAboutSchema ? (schemaMax, SchemaDepthMax) : (Max, DepthMax);
        context.Error = context.MaxDepth > depthMax
            ? new ComplexityError($"The document has {context.MaxDepth} levels; at most {depthMax} are allowed.")
            : context.TotalImpact > max ? new ComplexityError($"The document costs {context.TotalImpact:0}; at most "
                + $"{max} is allowed. Ask for fewer fields or smaller pages.")
            : null;
        return Task.CompletedTask;
    }
}
