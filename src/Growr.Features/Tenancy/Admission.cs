using GraphQLParser.AST;
using Growr.Actors.Common;
using Growr.Host.Tenancy;
using Growr.Host.UseCases;

namespace Growr.Host.Api.Tenancy;

/// <summary>Applies quotas to whole documents.</summary>
internal static class Admission
{
    /// <summary>Waits for the turn of a document.</summary>
    /// <returns>Ends the turn when it is disposed; null for a caller without an organization.</returns>
    /// <exception cref="RefusedError">RATE_LIMITED.</exception>
    public static ValueTask<IDisposable?> AdmitAsync(
        this Quotas quotas, Caller caller, GraphQLDocument? document, CancellationToken stop) =>
        quotas.AdmitAsync(caller, IsEssential(document), stop);

    /// <inheritdoc cref="AdmitAsync(Quotas, Caller, GraphQLDocument, CancellationToken)"/>
    public static async ValueTask<IDisposable?> AdmitAsync(
        this Quotas quotas, Caller caller, bool isEssential, CancellationToken stop) =>
        quotas.Of(caller.Tenant) is not { ConcurrentRequests: var limit }
            ? null
            : await quotas.Requests.EnterAsync(caller.Tenant, limit, isEssential, stop)
                ?? throw new RefusedError(quotas.Refuse(caller.Tenant, Codes.RateLimited,
                    $"Your organization has used its quota of requests at a time ({limit}). Send the same request "
                        + "again in a few seconds."));

    private static bool IsEssential(GraphQLDocument? document) =>
        document is not null
        && document.Definitions.OfType<GraphQLOperationDefinition>()
            .SelectMany(operation => operation.SelectionSet.Selections)
            .All(one => one is GraphQLField { Name.StringValue: var name }
                && (name == "__typename" || Essential.Names.Contains(name)));
}
