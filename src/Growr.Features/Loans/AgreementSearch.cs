using System.Text.RegularExpressions;
using Growr.Actors.Lending;

namespace Growr.Features.Loans;

/// <summary>Finds a loan as older texts name it: by the first eight characters of its agreement's hash.</summary>
internal static partial class AgreementSearch
{
    public static bool CanFind(string? typed) => Beginning().IsMatch(PrefixOf(typed));

    /// <summary>The rows of a query whose agreement has this beginning.</summary>
    public static async Task<List<LoanEntry>> FindAsync(Call call, ListReader lists, RowQuery query, string? typed)
    {
        if (!CanFind(typed))
            return [];
        var prefix = PrefixOf(typed);
        // The title of a signed agreement has its loan's key, in every language.
        var keys =
            from hash in call.Node.Documents.HashesOf(call.Tenant, prefix)
            from key in Key().Matches(call.Node.Documents.Find(call.Tenant, hash)?.Title ?? "")
            select key.Value.ToUpperInvariant();
        return keys.ToList() is [_, ..] signed
            ? lists.Rows(Tables.Loans, query.Among("sought_key", signed))
            : await UnsignedAsync(call, lists, query, prefix);
    }

    // LIMIT: an agreement is stored when it is signed. Until then it is written again for each search, so only the
    // newest that wait for a signature are found.
    private static async Task<List<LoanEntry>> UnsignedAsync(Call call, ListReader lists, RowQuery query, string prefix)
    {
        var waiting = (query with { Order = "applied_on", IsDown = true, Limit = UnsignedMax })
            .Where("status", "=", LoanStatus.Approved).Where($"waits & {(int)LoanWaits.Signature}", ">", 0);
        foreach (var row in lists.Rows(Tables.Loans, waiting))
            if (await call.Node.Lending.Find(call.Tenant, row.Key) is { Status: LoanStatus.Approved } loan
                && (await call.Get<LoanLookup>().AgreementAsync(call.Tenant, loan)).Hash
                    .StartsWith(prefix, StringComparison.Ordinal))
                return [row];
        return [];
    }

    private static string PrefixOf(string? typed) => typed?.Trim().ToLowerInvariant() ?? "";

    [GeneratedRegex("^[0-9a-f]{8}$")]
    private static partial Regex Beginning();

    [GeneratedRegex("[0-9a-f]{8}(-[0-9a-f]+){4}")]
    private static partial Regex Key();

    private const int UnsignedMax = 100;
}
