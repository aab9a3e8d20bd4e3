using System.Runtime.CompilerServices;
using System.Text.Encodings.Web;
using System.Threading.Channels;
using GraphQL;
using GraphQL.Execution;
using GraphQL.SystemTextJson;
using GraphQL.Types;
using GraphQL.Validation;
using GraphQL.Validation.Rules.Custom;
using GraphQLParser;
using GraphQLParser.AST;
using GraphQLParser.Exceptions;
using Growr.Features.Core.Wording;
using Growr.Features.Live;
using Growr.Features.Tenancy;
using Growr.Node.Tenancy;
using Growr.Web.Http;
using Microsoft.Extensions.Logging;

namespace Growr.Web.Api;

/// <summary>
/// Runs documents, within what they may cost and how long they may take, and tells errors as clients hear them.
/// </summary>
internal sealed class GraphQLRunner(ISchema schema, HttpSettings offered, ApiMetrics metrics, ILogger log)
{
    private readonly DocumentExecuter _executer = new();
    private readonly GraphQLSerializer _serializer =
        new(options => options.Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping, new ApiErrorWriter());
    private readonly PersistedQueries _persisted = new(offered.Documents);
    private readonly ValidDocuments _valid = new();

    // What a document costs can depend on its variables.
    private readonly IValidationRule[] _rulesOfEachRun = [Cost.Rule()];
    private readonly IValidationRule[] _rules = offered.IsSchemaTold
        ? [.. DocumentValidator.CoreRules, Cost.Rule()]
        : [.. DocumentValidator.CoreRules, Cost.Rule(), NoIntrospectionValidationRule.Instance];

    /// <summary>Of the node that answers.</summary>
    public IServiceProvider? Services { get; init; }

    /// <summary>Gives the documents of organizations their turns.</summary>
    public Quotas? Quotas { get; init; }

    /// <inheritdoc cref="GrowrSchema.Essential"/>
    public IReadOnlySet<string> Essential { get; init; } = new HashSet<string>();

    private bool IsEssential(GraphQLDocument? document) =>
        document is not null
        && document.Definitions.OfType<GraphQLOperationDefinition>()
            .SelectMany(operation => operation.SelectionSet.Selections)
            .All(one => one is GraphQLField { Name.StringValue: var name }
                && (name == "__typename" || Essential.Contains(name)));

    /// <summary>The one result of a query or a mutation.</summary>
    public async Task<ExecutionResult> OneAsync(
        GraphQLRequest asked, Caller caller, string traceId, CancellationToken stop)
    {
        var reader = new Reader(traceId, caller.Language);
        var result = await ExecuteAsync(asked, new ApiRequest(caller), reader, stop);
        return result.Streams is null ? result : Refused(new Refusal(Codes.Validation,
            $"Subscriptions are answered as {AnswerForm.EventStream}. Accept that media type."), reader);
    }

    /// <summary>
    /// The results of a document of any kind. The next one of a subscription is made when the one before is done with.
    /// When the place's session is over the last one says so.
    /// </summary>
    public async IAsyncEnumerable<ExecutionResult> AllAsync(GraphQLRequest asked, Caller caller, string traceId,
        LivePlace place, [EnumeratorCancellation] CancellationToken stop)
    {
        var (request, reader) = (new ApiRequest(caller), new Reader(traceId, caller.Language));
        var first = await ExecuteAsync(asked, request, reader, stop);
        if (first.Streams is not { Count: > 0 } streams)
        {
            yield return first;
            yield break;
        }
        using var open = metrics.Open();
        // Never more than two wait: the turn lets one value through, and the end may come behind it.
        var results = Channel.CreateUnbounded<ExecutionResult>();
        await using var over = place.Over.Register(() =>
        {
            results.Writer.TryWrite(Refused(SessionOver, reader));
            results.Writer.TryComplete();
        });
        using var subscription = streams.Values.Single().Subscribe(new Taker(this, results.Writer, reader));
        await foreach (var result in results.Reader.ReadAllAsync(stop))
        {
            yield return result;
            request.GoOn();
        }
    }

    /// <summary>What a document gets whose request has failed as a whole, through no fault of the document.</summary>
    public ExecutionResult Refused(Refusal why, string traceId, Translation language) =>
        Refused(why, new Reader(traceId, language), isRun: true);

    public Task WriteAsync(Stream to, ExecutionResult result, CancellationToken stop) =>
        _serializer.WriteAsync(to, result, stop);

    private async Task<ExecutionResult> ExecuteAsync(
        GraphQLRequest asked, ApiRequest request, Reader reader, CancellationToken stop)
    {
        var began = TimeProvider.System.GetTimestamp();
        var result = await RunAsync(asked, request, reader, stop);
        var kind = result.Operation?.Operation switch
        {
            OperationType.Query => "query",
            OperationType.Mutation => "mutation",
            OperationType.Subscription => "subscription",
            _ => "none",
        };
        metrics.Requested(kind, TimeProvider.System.GetElapsedTime(began));
        return result;
    }

    private async Task<ExecutionResult> RunAsync(
        GraphQLRequest asked, ApiRequest request, Reader reader, CancellationToken stop)
    {
        try { asked = asked with { Query = _persisted.DocumentOf(asked) }; }
        catch (RefusedError refused) { return Refused(refused.Refusal, reader); }
        if (asked.Query.Length > DocumentSize.CharactersMax)
            return Refused(DocumentSize.TooLarge($"at most {DocumentSize.CharactersMax} characters; "
                + "put values into variables"), reader);
        var valid = _valid.Find(asked.Query);
        var document = valid ?? Parsed(asked.Query);
        if (valid is null && document is not null && DocumentSize.RefusalOf(document) is { } refusal)
            return Refused(refusal, reader);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(stop, request.TooLong);
        deadline.CancelAfter(offered.AnswerWithin);
        try
        {
            using var turn = Quotas is null ? null
                : await Quotas.AdmitAsync(request.Caller, IsEssential(document), deadline.Token);
            var result = await _executer.ExecuteAsync(new ExecutionOptions
            {
                Schema = schema,
                Query = asked.Query,
                Document = document,
                OperationName = asked.OperationName,
                Variables = asked.Variables,
                UserContext = request,
                RequestServices = Services,
                CancellationToken = deadline.Token,
                ValidationRules = valid is null ? _rules : Cost.IsFixed(valid) ? [] : _rulesOfEachRun,
            });
            if (valid is null && result.Executed && document is not null) _valid.Keep(asked.Query, document);
            return Told(result, reader);
        }
        catch (RefusedError full) { return Refused(full.Refusal, reader, isRun: true); }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            var why = request.TooLong.IsCancellationRequested ? ApiError.TooLong : ApiError.TooLate;
            return Refused(why, reader, isRun: true);
        }
    }

    /// <summary>Null when it is none: whoever executes it says why.</summary>
    private static GraphQLDocument? Parsed(string text)
    {
        try { return Parser.Parse(text, new ParserOptions { Ignore = IgnoreOptions.Comments, MaxDepth = NestingMax }); }
        catch (GraphQLParserException) { return null; }
    }

    private ExecutionResult Refused(Refusal why, Reader reader, bool isRun = false) =>
        Told(new ExecutionResult { Executed = isRun, Errors = [new(why.Message, new RefusedError(why))] }, reader);

    private ExecutionResult Failed(ExecutionError error, Reader reader) =>
        Told(new ExecutionResult { Errors = [error] }, reader);

    private ExecutionResult Told(ExecutionResult result, Reader reader)
    {
        if (result.Errors is not { } errors) return result;
        result.Errors = ApiError.Of(errors, reader.TraceId, reader.Language, log);
        foreach (var told in result.Errors.Cast<ApiError>()) metrics.Failed(told.Refusal.Code);
        return result;
    }

    // As whoever executes a document parses it.
    private const int NestingMax = 128;
    private static readonly Refusal SessionOver = new(Codes.Unauthenticated,
        "This session has ended. Refresh it, or sign in again.");

    /// <summary>Who gets the errors of a request.</summary>
    private sealed record Reader(string TraceId, Translation Language);

    /// <summary>Takes what a subscription says.</summary>
    private sealed class Taker(GraphQLRunner runner, ChannelWriter<ExecutionResult> results, Reader reader)
        : IObserver<ExecutionResult>
    {
        public void OnNext(ExecutionResult value) => results.TryWrite(runner.Told(value, reader));

        public void OnCompleted() => results.TryComplete();

        public void OnError(Exception error)
        {
            results.TryWrite(
                runner.Failed(error as ExecutionError ?? new UnhandledError("A subscription failed.", error), reader));
            results.TryComplete();
        }
    }
}
