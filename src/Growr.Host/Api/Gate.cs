using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Accounts;
using Growr.Host.Api.Live;
using GraphQL.Resolvers;
using GraphQL.Types;

namespace Growr.Host.Api;

/// <summary>
/// The one place where rights are enforced: fields of the API's roots are made here and nowhere else, each with what it needs, and
/// nobody without it reaches what is behind.
/// </summary>
/// <param name="root">The root its fields belong to.</param>
/// <param name="audit">Where what is done through its fields is noted; null for fields that change nothing.</param>
/// <param name="admit">Counts a caller's field against a quota. What it refuses is not even noted.</param>
internal sealed class Gate(
    ObjectGraphType root, Func<AuditLog>? audit = null, Func<Caller, string, ValueTask>? admit = null)
{
    /// <summary>The argument every command has: the client's own id for it, by which a repeat is known.</summary>
    public const string CommandId = "commandId";

    /// <summary>Where a field says what it needs.</summary>
    public const string AccessKey = "growr.access";

    public ObjectGraphType Root => root;

    /// <summary>A field that reads, or a way in.</summary>
    public Gate Field(string name, string description, IGraphType type, Access access, Func<ApiCall, Task<object?>> answer, params QueryArgument[] arguments)
    {
        var field = new FieldType
        {
            Name = name, Description = description, ResolvedType = type, Arguments = Told(arguments),
            Resolver = new FuncFieldResolver<object?>(async context =>
            {
                using var span = Tracing.Begin(name);
                var caller = ((ApiRequest)context.UserContext).Caller;
                if (admit is not null) await admit(caller, name);
                return audit is null ? await AnswerAsync() : await Audited.RunAsync(audit(), name, caller, context, AnswerAsync);

                Task<object?> AnswerAsync() => answer(new ApiCall(caller, ScopeOf(caller, access), context));
            }),
        };
        field.Metadata[AccessKey] = access;
        field.Metadata[Cost.Key] = access is { NeedsSession: false, Act: null } ? Cost.WayIn : audit is null ? Cost.Field : Cost.Change;
        root.AddField(field);
        return this;
    }

    /// <summary>A field that goes through whole books for its answer, or asks places elsewhere.</summary>
    public Gate Search(string name, string description, IGraphType type, Access access, Func<ApiCall, Task<object?>> answer, params QueryArgument[] arguments)
    {
        Field(name, description, type, access, answer, arguments);
        root.Fields.Find(name)!.Metadata[Cost.Key] = Cost.Search;
        return this;
    }

    /// <summary>A field that changes something: a repeat of its command id gets the first answer.</summary>
    public Gate Command(string name, string description, IGraphType type, Access access, Func<ApiCall, Task<object?>> answer, params QueryArgument[] arguments) =>
        Field(name, description, type, access, answer,
            [new QueryArgument(new NonNullGraphType(new IdGraphType())) { Name = CommandId,
                Description = "An ID that you choose for this change. Send it again with the same request if the "
                    + "answer was lost: the change happens once, and you get its first outcome. Remembered for 30 "
                    + "days." }, .. arguments]);

    /// <summary>A way in, for everybody: whoever repeats a request soon gets the same answer.</summary>
    public Gate WayIn(string name, string description, IGraphType type, Func<ApiCall, Task<object?>> answer, params QueryArgument[] arguments) =>
        Field(name, description, type, Access.Anyone, answer,
            [new QueryArgument(new NonNullGraphType(new IdGraphType())) { Name = CommandId,
                Description = "An ID that you choose for this request. Sent again with the same ID within two minutes, "
                    + "it gets the same answer, as long as the session has not been renewed." }, .. arguments]);

    /// <summary>A field that goes on telling, for as long as the caller's session lasts and at the pace of his connection.</summary>
    public Gate Live(string name, string description, IGraphType type, Access access, Func<ApiCall, CancellationToken, IAsyncEnumerable<object?>> values, params QueryArgument[] arguments)
    {
        root.AddField(new FieldType
        {
            Metadata = { [AccessKey] = access },
            Name = name, Description = description, ResolvedType = type, Arguments = Told(arguments),
            StreamResolver = new SourceStreamResolver<object?>(context =>
            {
                var request = (ApiRequest)context.UserContext;
                var call = new ApiCall(request.Caller, ScopeOf(request.Caller, access), context);
                return new LiveSource(stop => values(call, stop), request.Turn);
            }),
            Resolver = new FuncFieldResolver<object?>(context => context.Source),
        });
        return this;
    }

    /// <summary>
    /// A field of a record that leads to another record: as shut as the query of that one. What the records of one level lead to is asked for together,
    /// and each once.
    /// </summary>
    /// <param name="record">Where the field is.</param>
    /// <param name="name">Its name.</param>
    /// <param name="description">What it says.</param>
    /// <param name="type">A type whose records have a key.</param>
    /// <param name="access">What the query of the same thing needs.</param>
    /// <param name="key">The other's key, as the record has it.</param>
    /// <param name="find">The other; null when there is none the caller may see.</param>
    public static void Nested(IGraphType record, string name, string description, IGraphType type, Access access, Func<JsonNode, JsonNode?> key, Func<ApiCall, string, Task<RecordValue?>> find) =>
        ((ObjectGraphType)record).AddField(new FieldType
        {
            Name = name, Description = description, ResolvedType = type,
            Resolver = new FuncFieldResolver<object?>(context =>
            {
                var request = (ApiRequest)context.UserContext;
                return (string?)key(((RecordValue)context.Source!).Json) is not { } other ? null
                    : request.Load(type.Name, other, one => find(new ApiCall(request.Caller, ScopeOf(request.Caller, access), context), one));
            }),
        });

    /// <summary>The same for others that are found together.</summary>
    /// <param name="record">Where the field is.</param>
    /// <param name="name">Its name.</param>
    /// <param name="description">What it says.</param>
    /// <param name="type">Of what it leads to.</param>
    /// <param name="access">What reading the record needs.</param>
    /// <param name="key">What leads there, as the record has it.</param>
    /// <param name="find">Those the caller may see, by their keys.</param>
    public static void NestedMany(IGraphType record, string name, string description, IGraphType type, Access access, Func<JsonNode, string?> key, Func<ApiCall, IReadOnlyCollection<string>, Task<IReadOnlyDictionary<string, RecordValue?>>> find) =>
        ((ObjectGraphType)record).AddField(new FieldType
        {
            Name = name, Description = description, ResolvedType = type,
            Resolver = new FuncFieldResolver<object?>(context =>
            {
                var request = (ApiRequest)context.UserContext;
                return key(((RecordValue)context.Source!).Json) is not { } other ? null
                    : request.LoadMany($"{type.Name} of {record.Name}", other, keys => find(new ApiCall(request.Caller, ScopeOf(request.Caller, access), context), keys));
            }),
        });

    private static QueryArguments Told(QueryArgument[] arguments)
    {
        foreach (var argument in arguments) argument.Description = ArgumentWords.Of(argument);
        return new QueryArguments(arguments);
    }

    /// <summary>How far the caller's right goes.</summary>
    /// <exception cref="RefusedError">The caller has none.</exception>
    internal static Scope ScopeOf(Caller caller, Access access)
    {
        if (access.NeedsSession && caller.Session is null) throw new RefusedError(new Refusal(Codes.Unauthenticated, "Sign in first."));
        if (caller.IsLimited && access.Act is not null)
            throw new RefusedError(new Refusal(Codes.Forbidden,
                "Set up a second factor first, with `beginSecondFactor`."));
        if (access.Act is not { } act) return Scope.Self;
        if (Rights.RefusalOf(caller.Role, act) is { } refusal) throw new RefusedError(refusal);
        return caller.IsSuspended && !access.StaysOpen ? throw new RefusedError(Suspension.Refusal) : Rights.Of(caller.Role, act);
    }
}
