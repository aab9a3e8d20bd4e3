using System.Collections;
using GraphQL;
using GraphQL.Federation;
using GraphQL.Federation.Types;
using GraphQL.Resolvers;
using GraphQL.Types;
using GraphQLParser.AST;
using Growr.Actors.Tenancy;
using Growr.Features.Funding;
using Growr.Features.Live;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Tenancy;
using Growr.Web.Api.Types;
using Growr.Web.Http;

namespace Growr.Web.Api.Federation;

/// <summary>What a gateway of Apollo Federation 2 asks of a service: its schema, and records of the types it owns by their keys.</summary>
/// <remarks>
/// The library is not used for this, because it would add <c>_entities</c> outside the authorization check.
/// </remarks>
internal static class FederationFields
{
    public const int EntitiesMax = Paging.SizeMax;

    public static void Add(ISchema schema, ObjectGraphType query, RecordTypes types)
    {
        var owned = Owned(types);
        Link(schema);
        var union = new UnionGraphType
        {
            Name = "_Entity",
            Description = "A record that other services can name by its key.",
            ResolveType = owned.TypeOf
        };
        foreach (var type in owned.Types) union.AddPossibleType(type);
        var entities = Add("_entities", "Records by their keys, in the order of the request; null for one that does "
            + "not exist or that you may not see.", new ListGraphType(union), Access.OwnAccount, context =>
            {
                var named = ((IEnumerable)context.Arguments![OwnedTypes.Argument].Value!).Cast<object?>().ToList();
                if (named.Count > EntitiesMax)
                    throw RefusedError.Invalid(OwnedTypes.Argument,
                        $"At most {EntitiesMax} records can be asked for at once.");
                return named.ConvertAll(one => owned.Load(context.Gate, context.Request, one));
            });
        var representations = new QueryArgument(RecordTypes.ListOf(new AnyScalarGraphType()))
        {
            Name = OwnedTypes.Argument,
            Description = $"The records to find, each by its `__typename` and its key; at most {EntitiesMax}.",
        };
        entities.Arguments = [representations];
        (entities.Metadata[Cost.Key], entities.Metadata[Cost.Items]) = (Cost.Field, EntitiesMax);
        var (service, text) = (new ObjectGraphType { Name = "_Service", Description = "This service as a subgraph." },
            new Lazy<string>(() => TextOf(schema)));
        service.AddField(new FieldType
        {
            Name = "sdl",
            Description = "The schema of this service, as text.",
            ResolvedType = new StringGraphType(),
            Resolver = new FuncFieldResolver<object?>(_ => text.Value)
        });
        Add("_service", "This service as a subgraph, for a gateway. Refused if this node does not show its schema.",
            service, Access.Anyone, context => context.Gate.Get<HttpSettings>().IsSchemaTold ? text
            : throw new RefusedError(Codes.Forbidden, "This node does not show its schema."))
            .Metadata[Cost.Key] = Cost.WayIn;

        FieldType Add(
            string name, string description, IGraphType type, Access access, Func<IResolveFieldContext, object> read) =>
            query.AddField(new FieldType
            {
                Name = name,
                Description = description,
                ResolvedType = RecordTypes.Required(type),
                Metadata = { [UseCaseFields.AccessKey] = access },
                Resolver = new FuncFieldResolver<object>(context =>
                {
                    Gate.ScopeOf(context.Request.Caller, access);
                    return read(context);
                }),
            });
    }

    /// <summary>The schema as a gateway takes it, in an order that does not depend on the order of the code.</summary>
    public static string TextOf(ISchema schema) => schema.Print(new FederationPrintOptions { IncludeDescriptions = true, IncludeFederationTypes = true, StringComparison = StringComparison.Ordinal });

    private static OwnedTypes Owned(RecordTypes types)
    {
        // Other services have these, too. One type for all of them needs every field that Relay's PageInfo has.
        types.Object<Money>().Shareable();
        types.Object<PageInfo>().Shareable();
        var owned = new OwnedTypes(types);
        owned.Add("key", key => new GetProject(new(key)));
        owned.Add("key", key => new GetLoan(new(key)));
        owned.Add("key", key => new GetPayment(new(key)));
        owned.Add("projectKey", key => new GetFunding(new(key)));
        owned.Add("id", id => new GetOrganization(new(id)));
        owned.Add("key", (gate, caller, key) => Task.FromResult(
            FollowedBook.Of(gate.Admit(caller, Access.To(Act.ReadProjects))).Select(one => one.Book)
                .FirstOrDefault(book => book.Key == key)));
        return owned;
    }

    private static void Link(ISchema schema)
    {
        schema.LinkSchema("https://specs.apollo.dev/federation/v2.3", link =>
        {
            foreach (var name in (string[])["@key", "@shareable", "FieldSet"]) link.Imports.Add(name, name);
        });
        schema.Directives.Register(new Directive("key", DirectiveLocation.Object)
        {
            Repeatable = true,
            Arguments = [new QueryArgument(RecordTypes.Required(new FieldSetGraphType())) { Name = "fields" }],
        });
        schema.Directives.Register(new Directive("shareable", DirectiveLocation.Object, DirectiveLocation.FieldDefinition) { Repeatable = true });
    }
}
