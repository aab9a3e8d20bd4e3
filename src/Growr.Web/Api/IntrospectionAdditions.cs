using GraphQL.Resolvers;
using GraphQL.Types;
using GraphQL.Utilities;

namespace Growr.Web.Api;

/// <summary>
/// Adds to what can be asked of the schema the parts of the GraphQL specification of October 2021 that the library lacks and tools ask for: <c>specifiedByURL</c> of types, which is always
/// null as no scalar here has a page that specifies it, and <c>includeDeprecated</c> for the arguments of directives, of which none is deprecated.
/// </summary>
internal sealed class IntrospectionAdditions : BaseSchemaNodeVisitor
{
    public override void VisitObject(IObjectGraphType type, ISchema schema)
    {
        if (type.Name == "__Directive")
            type.Fields.Find("args")!.Arguments = new QueryArguments(
                new QueryArgument(schema.AllTypes["Boolean"]!) { Name = "includeDeprecated", DefaultValue = false }
            );
        if (type.Name != "__Type" || type.HasField("specifiedByURL"))
            return;
        type.AddField(
            new FieldType
            {
                Name = "specifiedByURL",
                ResolvedType = schema.AllTypes["String"],
                Resolver = new FuncFieldResolver<object>(
                    new Func<GraphQL.IResolveFieldContext, ValueTask<object?>>(
                        AnswerLength.Counted(_ => ValueTask.FromResult<object?>(null))
                    )
                ),
            }
        );
    }
}
