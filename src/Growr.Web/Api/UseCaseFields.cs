using System.Reflection;
using System.Text.Json.Nodes;
using GraphQL;
using GraphQL.Execution;
using GraphQL.Resolvers;
using GraphQL.Types;
using Growr.Web.Api.Live;
using Growr.Web.Api.Types;

namespace Growr.Web.Api;

/// <summary>Makes a field of the API from a use case. Nothing is decided here: all goes to the gate.</summary>
internal sealed class UseCaseFields(RecordTypes types)
{
    /// <summary>The argument of every command: the client's own ID for it, by which a repeat is known.</summary>
    public const string CommandId = "commandId";

    /// <summary>Where a field has its <see cref="Access"/>.</summary>
    public const string AccessKey = "growr.access";

    public FieldType Of(UseCaseInfo info)
    {
        var field = new FieldType
        {
            Name = info.Name,
            Description = types.Comments.Of(info.Type),
            ResolvedType = types.AnswerOf(MethodOf(info)),
            Arguments = new QueryArguments(ArgumentsOf(info)),
            Metadata = { [AccessKey] = info.Access },
        };
        if (!info.IsSubscription)
        {
            field.Metadata[Cost.Key] = Cost.Of(info);
            field.Resolver = new FuncFieldResolver<object?>(async context =>
                RecordValues.Shown(await RunAsync(info, context)));
            return field;
        }
        field.Resolver = new FuncFieldResolver<object?>(context => RecordValues.Shown(context.Source));
        field.StreamResolver = new SourceStreamResolver<object?>(async context =>
            new LiveSource((IAsyncEnumerable<object?>)(await RunAsync(info, context))!, context.Request.Turn));
        return field;
    }

    private static Task<object?> RunAsync(UseCaseInfo info, IResolveFieldContext context)
    {
        var given = new JsonObject();
        var sent = context.Arguments?.Where(one =>
            one is not ({ Key: CommandId } or { Value: { Source: ArgumentSource.FieldDefault, Value: null } }));
        foreach (var (name, argument) in sent ?? [])
            given[name] = RecordInput.Node(argument.Value, context.FieldDefinition.Arguments!.Find(name)!.ResolvedType);
        var commandId = info.IsCommand ? context.GetArgument<string>(CommandId) : null;
        return context.Gate.RunAsync(context.Request.Caller, info, given, commandId, context.CancellationToken);
    }

    private IEnumerable<QueryArgument> ArgumentsOf(UseCaseInfo info)
    {
        if (info.IsCommand)
            yield return new QueryArgument(RecordTypes.Required(new IdGraphType()))
            {
                Name = CommandId,
                Description = info.IsWayIn ? OfWayIn : OfCommand,
            };
        foreach (var property in info.Arguments)
            yield return types.ArgumentOf(property);
    }

    private static MethodInfo MethodOf(UseCaseInfo info) => info.Type.GetMethod(
        info.IsSubscription ? "FollowAsync" : "RunAsync", BindingFlags.Instance | BindingFlags.NonPublic)!;

    private const string OfCommand = "An ID that you choose for this change. Send it again with the same request if "
        + "the answer was lost: the change happens once, and you get its first outcome. Remembered for 30 days. "
        + "The API reference lists the exceptions.";

    private const string OfWayIn = "An ID that you choose for this request. Sent again with the same ID within two "
        + "minutes, it gets the same answer, as long as the session has not been renewed.";
}
