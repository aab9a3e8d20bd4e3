using System.Security.Cryptography;
using System.Text.Json;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Imports;

/// <summary>
/// Under STRICT, loans are imported when two admins have sent the same list. No statement shows whether they exist, and
/// invented ones would lower the share at risk.
/// </summary>
internal sealed class ImportApproval(Gate gate, AccountsStore store, Approvals approvals)
{
    /// <exception cref="RefusedError">
    /// ILLEGAL_STATE: the list now waits for a second admin. FORBIDDEN: the caller cannot be that admin.
    /// </exception>
    public async Task RequireAsync(Caller caller, ProjectKey project, DateOnly on, List<ReadRow> rows)
    {
        var (call, loans) = (gate.Admit(caller, LoanImport.Use.Access), rows.FindAll(row => row.Import is not null));
        var sent = new ImportProposalRow(caller.Tenant.Value, project.Value, DigestOf(loans), caller.User.Value,
            call.Now, on, loans.Count, loans.Sum(row => row.Import!.Opening.Principal.MinorUnits));
        var open = await store.DoAsync(db => Of(db, caller.Tenant, project).AsNoTracking().SingleOrDefaultAsync());
        ActorId? first = open?.Digest == sent.Digest ? new ActorId(open.ProposedBy) : null;
        if (await approvals.AgreeAsync(call, ApprovalRule.ImportingLoans, first) != Approved.NotYet)
            return;
        await store.DoAsync(async db =>
        {
            await Of(db, caller.Tenant, project).ExecuteDeleteAsync();
            return db.Add(sent);
        });
        throw new RefusedError(new Refusal(Codes.IllegalState, $"This list now waits for a second admin, who must "
            + $"import the same file into the same project, with the balances of {ValueDate.Text(on)}."));
    }

    /// <summary>Call it when all loans are stored, so that an interrupted import can be sent again.</summary>
    public Task EndAsync(TenantId tenant, ProjectKey project) =>
        store.DoAsync(db => Of(db, tenant, project).ExecuteDeleteAsync());

    private static IQueryable<ImportProposalRow> Of(AccountsDb db, TenantId tenant, ProjectKey project) =>
        db.Set<ImportProposalRow>().Where(row => row.TenantId == tenant.Value && row.ProjectKey == project.Value);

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

/// <summary>A list of loans that one admin has sent. A project has at most one.</summary>
internal sealed record ImportProposalRow(string TenantId, string ProjectKey, string Digest, string ProposedBy,
    DateTimeOffset At, DateOnly On, int Loans, long PrincipalMinorUnits)
{
    public static readonly TimeSpan Kept = TimeSpan.FromDays(14);
}
