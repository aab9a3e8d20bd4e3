using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Imports;

/// <summary>
/// Under STRICT, guarantors or collateral are imported when two admins have sent the same list. An invented guarantor
/// could be asked to pay, and invented items would raise the secured share. One list of each kind can wait.
/// </summary>
internal sealed class SecurityListProposal(Func<Task> import)
    : ProposalKind<SentSecurityList>(ApprovalRule.ImportingLoans)
{
    public const string KindName = "ImportingSecurity";

    public override string Name => KindName;

    /// <exception cref="RefusedError">
    /// ILLEGAL_STATE: the list now waits for a second admin. FORBIDDEN: the caller cannot be that admin.
    /// </exception>
    public async Task SubmitAsync(Call call, SecurityKind kind, List<SecurityImportRow> rows)
    {
        // With the known rows, an interrupted run has the same digest when its list comes again.
        var lines = rows.Where(row => row.Reason is null)
            .Select(row => ProposalJson.Write<object?[]>([row.LoanKey, row.Guarantor?.Id, row.Amount, row.Item]));
        var text = string.Join('\n', lines.Order(StringComparer.Ordinal));
        var digest = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
        var sent = new SentSecurityList(digest, kind, rows.Count(row => row.Outcome == LoanOutcomeOfImport.New));
        var upload = call with { ClientId = digest };
        if (await call.Get<Proposals>().SubmitAsync(upload, this, $"{kind}", sent) == ProposalOutcome.Waits)
            throw new RefusedError(
                Codes.IllegalState, "This list now waits for a second admin, who must import the same file.");
    }

    public override SentSecurityList? Combine(SentSecurityList proposed, SentSecurityList sent) =>
        proposed.Digest == sent.Digest ? sent : null;

    public override Task CarryOutAsync(Call call, Agreed<SentSecurityList> agreed) => import();
}

internal sealed record SentSecurityList(string Digest, SecurityKind Kind, int Rows);

/// <summary>What a list adds to running loans.</summary>
[JsonConverter(typeof(CodeEnumConverter<SecurityKind>))]
internal enum SecurityKind
{
    /// <summary>Guarantors who have signed on paper.</summary>
    Guarantors,

    /// <summary>Items of collateral.</summary>
    Collateral,
}
