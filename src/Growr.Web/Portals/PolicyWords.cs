using Growr.Actors.Tenancy;
using Growr.Features.Core.Wording;

namespace Growr.Web.Portals;

/// <summary>How pages name the approval policies.</summary>
internal static class PolicyWords
{
    public static string Policy(this Words T, ApprovalPolicy policy) => T.Policy(policy.Stated());

    public static string Policy(this Words T, StatedPolicy policy) => policy switch
    {
        StatedPolicy.Sole => T["One admin alone"],
        StatedPolicy.Strict => T["Two separate people"],
        _ => T["Two admin accounts, which one person may hold"],
    };

    public static IEnumerable<(string, string)> Policies(this Words T) =>
        Enum.GetValues<ApprovalPolicy>().Select(one => ($"{one}", T.Policy(one)));
}
