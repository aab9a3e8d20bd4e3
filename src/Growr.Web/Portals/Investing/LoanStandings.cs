using Growr.Features.Core.Wording;

namespace Growr.Web.Portals.Investing;

/// <summary>How a loan stands, as its investors read it.</summary>
internal static class LoanStandings
{
    /// <summary>A loan that has replaced a late one is not called on time, although nothing of it is overdue.</summary>
    public static string Of(Words T, string status, string bucket, bool? isAtRisk) =>
        status != "DISBURSED" ? T.Name(status)
        : bucket != "CURRENT" ? T["{0} days late", bucket]
        : isAtRisk == true ? T["At risk"]
        : T["On time"];
}
