using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Imports;

/// <summary>
/// Under STRICT, loans are imported when two admins have sent the same list. No statement shows whether they exist, and
/// invented ones would lower the share at risk.
/// </summary>
internal sealed class LoanListProposal(Func<Task> import) : ProposalKind<SentLoanList>(ApprovalRule.ImportingLoans)
{
    /// <exception cref="RefusedError">
    /// ILLEGAL_STATE: the list now waits for a second admin. FORBIDDEN: the caller cannot be that admin.
    /// </exception>
    public async Task SubmitAsync(Call call, ProjectKey project, DateOnly on, List<ReadRow> rows)
    {
        var loans = rows.FindAll(row => row.Import is not null);
        var principal = loans.Sum(row => row.Import!.Opening.Principal.MinorUnits);
        var sent = new SentLoanList(DigestOf(loans), on, loans.Count, principal);
        // An upload has no command ID, so an interrupted import is recognized by its list.
        var upload = call with { ClientId = sent.Digest };
        if (await call.Get<Proposals>().SubmitAsync(upload, this, project.Value, sent) == ProposalOutcome.Waits)
            throw new RefusedError(new Refusal(Codes.IllegalState, $"This list now waits for a second admin, who must "
                + $"import the same file into the same project, with the balances of {ValueDate.Text(on)}."));
    }

    public override SentLoanList? Combine(SentLoanList proposed, SentLoanList sent) =>
        proposed.Digest == sent.Digest ? sent : null;

    public override Task CarryOutAsync(Call call, Agreed<SentLoanList> agreed) => import();

    private static string DigestOf(List<ReadRow> loans)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var row in loans.OrderBy(row => row.Loan!.Key.Value, StringComparer.Ordinal))
            hash.AppendData(JsonSerializer.SerializeToUtf8Bytes<object[]>(
                [row.Loan!.Borrower!.Id, row.Import! with { By = ActorId.System }], Json));
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    private static readonly JsonSerializerOptions Json = WireTypes.JsonOptions();
}

/// <summary>A list of loans that one admin has sent. Its subject is the project's key.</summary>
/// <remarks>The stored agreement of an interrupted import can have more members.</remarks>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
internal sealed record SentLoanList(string Digest, DateOnly On, int Loans, long PrincipalMinorUnits);
