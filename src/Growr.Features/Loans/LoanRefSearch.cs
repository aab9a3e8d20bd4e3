using System.Text.RegularExpressions;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>
/// Finds a loan by the reference that investors know, for an auditor. That leads from a public row to a person, so only
/// admins can do it, and each loan that is found is in the audit log.
/// </summary>
internal static partial class LoanRefSearch
{
    /// <summary>Its name in the audit log.</summary>
    public const string Action = "findLoanRef";

    /// <summary>Whether a text is a reference, or at least the eight characters that investors' lists show.</summary>
    public static bool Fits(string? typed, string loanRef) =>
        PrefixIn(typed) is { } prefix && loanRef.StartsWith(prefix, StringComparison.Ordinal);

    public static async Task<List<LoanEntry>> FindAsync(Call call, ListReader lists, RowQuery query, string? typed)
    {
        if (call.Caller.Role != Role.OriginatorAdmin || PrefixIn(typed) is not { } prefix) return [];
        var sought = (query with { Order = "loan_ref" })
            .Where("loan_ref", ">=", prefix).Where("loan_ref", "<", $"{prefix}z");
        var found = call.Get<LoanLookup>().ProjectKeys(call.Tenant)
            .SelectMany(project => lists.Rows(Tables.Loans, sought.Where("project", "=", project.Value))).ToList();
        var log = call.Get<AuditLog>();
        foreach (var loan in found)
            await log.AppendAsync(call.Tenant, call.Caller.Actor, Action, loan.Key.Value, AuditLog.Done);
        return found;
    }

    private static string? PrefixIn(string? typed) =>
        typed?.Trim().ToLowerInvariant() is { } text && Beginning().IsMatch(text) ? text : null;

    [GeneratedRegex("^[0-9a-f]{8}(-[0-9a-f-]*)?$")]
    private static partial Regex Beginning();
}
