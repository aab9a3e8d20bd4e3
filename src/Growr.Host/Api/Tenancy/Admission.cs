using System.Collections.Frozen;
using Growr.Actors.Common;
using Growr.Host.Tenancy;
using GraphQLParser.AST;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Api.Tenancy;

/// <summary>Applies quotas to the API, and knows what a quota must never stop.</summary>
internal static class Admission
{
    /// <summary>Fields that work with a full quota.</summary>
    internal static readonly FrozenSet<string> Essential =
    [
        // Signing in and out.
        "me", "loginByEmail", "loginByPhone", "loginBySocial", "beginSocialLogin", "getOTP", "refreshToken", "logout",
        "beginSecondFactor", "confirmSecondFactor", "resetSecondFactor", "setPassword", "setPIN", "resetPIN",
        // Money that comes back, goes back, or has moved already.
        "myCodes", "requestPaymentCode", "withdrawPaymentCode", "addRepayment", "confirmRepayment", "depositCash",
        "confirmDisbursement", "confirmService", "failPayment", "reversePayment", "addReturn", "confirmReturn",
        "refund",
        // People's rights to their data.
        "eraseUser", "eraseRecord", "deleteVC", "exportWallet", "leaveCustody", "revokeConsent", "removeMember",
        // Stopping harm.
        "blockUser", "revokeSession", "revokeVC", "suspendVC", "deactivateProject", "cancelLoan",
    ];

    /// <summary>Waits for the turn of a document.</summary>
    /// <returns>Ends the turn when it is disposed; null for a caller without an organization.</returns>
    /// <exception cref="RefusedError">RATE_LIMITED.</exception>
    public static async ValueTask<IDisposable?> AdmitAsync(
        this Quotas quotas, Caller caller, GraphQLDocument? document, CancellationToken stop) =>
        quotas.Of(caller.Tenant) is not { ConcurrentRequests: var limit }
            ? null
            : await quotas.Requests.EnterAsync(caller.Tenant, limit, IsEssential(document), stop)
                ?? throw new RefusedError(quotas.Refuse(caller.Tenant, Codes.RateLimited,
                    $"Your organization has used its quota of requests at a time ({limit}). Send the same request "
                        + "again in a few seconds."));

    /// <summary>Counts a field that changes something.</summary>
    /// <exception cref="RefusedError">RATE_LIMITED or LIMIT_EXCEEDED.</exception>
    public static async ValueTask AdmitCommandAsync(this Quotas quotas, Caller caller, string field)
    {
        if (!Essential.Contains(field) && await quotas.TakeCommandAsync(caller.Tenant) is { } refusal)
            throw new RefusedError(refusal);
    }

    /// <summary>Counts an imported list as one change.</summary>
    /// <exception cref="HttpProblem">429.</exception>
    public static async ValueTask AdmitImportAsync(this Quotas quotas, Caller caller)
    {
        if (await quotas.TakeCommandAsync(caller.Tenant) is { } refusal)
            throw new HttpProblem(StatusCodes.Status429TooManyRequests, refusal.Code, refusal.Message);
    }

    private static bool IsEssential(GraphQLDocument? document) =>
        document is not null
        && document.Definitions.OfType<GraphQLOperationDefinition>()
            .SelectMany(operation => operation.SelectionSet.Selections)
            .All(one => one is GraphQLField { Name.StringValue: var name }
                && (name == "__typename" || Essential.Contains(name)));
}
