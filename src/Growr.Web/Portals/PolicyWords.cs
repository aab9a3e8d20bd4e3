using Growr.Actors.Tenancy;
using Growr.Features.Core.Wording;

namespace Growr.Web.Portals;

/// <summary>How pages name the approval policies.</summary>
internal static class PolicyWords
{
    public static string Policy(this Words T, ApprovalPolicy? policy) => policy switch
    {
        ApprovalPolicy.Sole => T["One admin alone"],
        ApprovalPolicy.Strict => T["Two separate people"],
        _ => T["Two admin accounts, which one person may hold"],
    };

    /// <summary>Pages do not offer BASIC, which is there for programs of earlier releases.</summary>
    public static IEnumerable<(string, string)> Policies(this Words T) =>
        new[] { ApprovalPolicy.Strict, ApprovalPolicy.Sole }.Select(one => ($"{one}", T.Policy(one)));
}
