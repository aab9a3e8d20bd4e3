using System.Diagnostics;
using Akka.Actor;
using GraphQL;
using GraphQL.Execution;
using GraphQLParser.Exceptions;
using Growr.Features.Core.Wording;
using Growr.Features.Credentials;
using Growr.Node.Telemetry;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Growr.Web.Api;

/// <summary>
/// An error as clients are told it: a stable code, whether a repeat can help, and the id under which the node has it.
/// Of a fault of ours they learn that there was one; the node writes one line about it, without what anybody typed.
/// </summary>
internal sealed class ApiError : ExecutionError
{
    private ApiError(ExecutionError cause, Refusal refusal, string traceId, Translation language)
        : base(language.Say(refusal.ToPhrase()))
    {
        Checks = [.. (cause.InnerException as RefusedError)?.Checks.Select(check => check.In(language)) ?? []];
        (Path, Refusal, TraceId) = (cause.Path, language.Say(refusal), traceId);
        foreach (var location in cause.Locations ?? []) AddLocation(location);
    }

    public static Refusal TooLate { get; } = new(Codes.Timeout,
        "There was no answer in time. Send the same request again.")
    { Retryable = true };

    public static Refusal TooLong { get; } = new(Codes.Validation,
        $"The answer is too long: at most {AnswerLength.CharactersMax} characters. Ask for less at once.");

    public Refusal Refusal { get; }

    public string TraceId { get; }

    public IReadOnlyList<ExplainedCheck> Checks { get; }

    public static ExecutionErrors Of(ExecutionErrors errors, string traceId, Translation language, ILogger log)
    {
        var told = new ExecutionErrors();
        foreach (var error in errors)
        {
            var refusal = RefusalOf(error);
            if (refusal.Code == Codes.Internal)
                log.RequestFailed(traceId, error.InnerException ?? error);
            Activity.Current?.Refused(refusal.Code);
            told.Add(new ApiError(error, refusal, traceId, language));
        }
        return told;
    }

    private static Refusal RefusalOf(ExecutionError error) => error switch
    {
        { InnerException: RefusedError refused } => refused.Refusal,
        // The document, its variables or its operation: faults of whoever wrote them, told as they are.
        DocumentError or RequestError => new Refusal(Codes.Validation, error.Message),
        { InnerException: GraphQLParserException or GraphQLMaxDepthExceededException } =>
            new Refusal(Codes.Validation, "The document is nested too deeply."),
        _ when StorageFaults.IsOutage(error.InnerException) => StorageException.Told,
        { InnerException: DbUpdateException } => new Refusal(Codes.RateLimited,
            "Too many changes at once. Send the same request again.")
        { Retryable = true },
        { InnerException: AskTimeoutException } => TooLate,
        _ => new Refusal(Codes.Internal, "Something went wrong. Send this trace ID to the operator of the node."),
    };
}

/// <summary>Writes <see cref="ApiError"/>s.</summary>
internal sealed class ApiErrorWriter : IErrorInfoProvider
{
    public ErrorInfo GetInfo(ExecutionError executionError)
    {
        var told = (ApiError)executionError;
        var extensions = new Dictionary<string, object?>
        {
            ["code"] = told.Refusal.Code,
            ["retryable"] = told.Refusal.Retryable,
            ["traceId"] = told.TraceId,
        };
        if (told.Refusal.Field is { } field) extensions["field"] = field;
        if (!told.Refusal.Reasons.IsEmpty) extensions["reasons"] = told.Refusal.Reasons;
        if (told.Checks.Count > 0)
            extensions["failedChecks"] = told.Checks.Select(one => new
            {
                check = one.Check,
                code = one.Code,
                credentialId = one.CredentialId,
                words = one.Words,
            }).ToList();
        return new ErrorInfo { Message = told.Message, Extensions = extensions };
    }
}
