using System.Text.Json;
using GraphQL;
using GraphQL.SystemTextJson;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Api;

/// <summary>The body of a request: what is asked. Its document is empty where it is named by its hash.</summary>
internal sealed record GraphQLRequest(string Query, string? OperationName, Inputs? Variables, JsonElement? Extensions)
{
    /// <summary>The hash that names the document beside <see cref="Extensions"/>: <c>documentId</c> of GraphQL over HTTP, or <c>doc_id</c> as Relay's guide sends it.</summary>
    public string? DocumentId { get; init; }

    /// <summary>A project with criteria is some kilobytes; presentations are 64 KiB each, and come two or three together.</summary>
    public const int BodyBytesMax = 256 * 1024;

    private static readonly GraphQLSerializer Serializer = new();

    /// <exception cref="HttpProblem">400: it is no GraphQL request.</exception>
    public static async Task<GraphQLRequest> ReadAsync(HttpRequest request)
    {
        using var body = new MemoryStream();
        try { await request.Body.CopyToAsync(body, request.HttpContext.RequestAborted); }
        catch (IOException cut) when (cut is not BadHttpRequestException)
        {
            // Over HTTP/2 a client that gives up is noticed here first. That is no fault of the node.
            throw new BadHttpRequestException(cut.Message, cut);
        }
        if (!StrictJson.TryParse(body.GetBuffer().AsSpan(0, (int)body.Length), BodyBytesMax, out var json) || json.ValueKind != JsonValueKind.Object)
            throw Bad("The body is not a JSON object. Send one such as {\"query\": \"{ me { id } }\"}.");
        if (Given(json, "operationName") is { ValueKind: not JsonValueKind.String }) throw Bad("\"operationName\" must be a string.");
        var (variables, extensions) = (Given(json, "variables"), Given(json, "extensions"));
        if (extensions is { ValueKind: not JsonValueKind.Object }) throw Bad("\"extensions\" must be an object.");
        if (variables is { ValueKind: not JsonValueKind.Object }) throw Bad("\"variables\" must be an object.");
        var named = (Given(json, "documentId") ?? Given(json, "doc_id")) switch
        {
            null => null,
            { ValueKind: JsonValueKind.String } id => id.GetString()!.StartsWith(HashPrefix, StringComparison.Ordinal) ? id.GetString()![HashPrefix.Length..] : id.GetString(),
            _ => throw Bad("\"documentId\" must be a string."),
        };
        var query = Given(json,
            "query") is null && (named ?? (object?)extensions?.Member("persistedQuery")) is not null ? ""
            : json.Text("query") is { Length: > 0 } text ? text : throw Bad("\"query\" must be a GraphQL document.");
        return new GraphQLRequest(query, json.Text("operationName"), variables is { } given ? Serializer.ReadNode<Inputs>(given) : null, extensions) { DocumentId = named };
    }

    // Of the names that GraphQL over HTTP has for documents.
    private const string HashPrefix = "sha256:";

    private static JsonElement? Given(JsonElement json, string name) => json.Member(name) is { ValueKind: not JsonValueKind.Null } given ? given : null;

    internal static HttpProblem Bad(string message) => new(StatusCodes.Status400BadRequest, Codes.Validation, message);
}
