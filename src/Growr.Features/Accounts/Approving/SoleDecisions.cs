using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts.Approving;

/// <summary>Keeps the reasons of admins who decide alone. The audit log cannot, because it holds no typed text.
/// </summary>
internal sealed class SoleDecisions(AccountsStore store, AccountKeys keys, ILoanReasons reasons)
{
    /// <summary>Stores the reason before the decision is carried out, so that no crash leaves one without it.</summary>
    public async Task KeepAsync(Call call, ApprovalRule rule, string reason, LoanKey? loan)
    {
        if (call.Receipt is not null)
            return;
        var id = IdOf(call);
        var box = call.Keys.SealAlike(id, Field,
            loan is { } key ? await reasons.SealAsync(call, key, reason) : reason);
        var row = new SoleDecisionRow(id, call.Tenant.Value, rule.Name, call.User.Value, call.Now, loan?.Value, box);
        await store.DoAsync(async db =>
        {
            if (await db.FindAsync<SoleDecisionRow>(id) is not { } earlier)
                db.Add(row);
            else if ((earlier.Decision, earlier.LoanKey) != (row.Decision, row.LoanKey))
                throw RefusedError.CommandReused;
            return true;
        });
        MarkDone(call);
    }

    /// <summary>Marks the call's decision, if it has one, once the command has succeeded.</summary>
    public static void MarkDone(Call call) =>
        call.WithAudit.Add(new("""UPDATE sole_decisions SET "IsDone" = TRUE WHERE "Id" = @p1""", IdOf(call)));

    public Task<List<SoleDecisionRow>> AllAsync(TenantId tenant) => store.DoAsync(db =>
        db.Set<SoleDecisionRow>().AsNoTracking().Where(row => row.TenantId == tenant.Value).ToListAsync());

    public async Task<SoleDecision> ShownAsync(SoleDecisionRow row)
    {
        var text = keys.Of(row.TenantId).OpenAlike(row.Id, Field, row.Reason);
        LoanKey? loan = row.LoanKey is null ? null : new(row.LoanKey);
        var reason = text is "" ? null : loan is null ? text : await reasons.OpenedAsync(new(row.TenantId), text);
        return new(row.Decision, new(row.AdminId), row.At, loan, reason, row.IsDone);
    }

    public static void Carry(Carrying carrying)
    {
        foreach (var row in carrying.Rows<SoleDecisionRow>()) carrying.Text(row.Id, Field, row.Reason);
    }

    private static string IdOf(Call call) => call.NewId("sole decision");

    private const string Field = "reason";
}

/// <summary>Encrypts a reason about a loan so that it is erased with the borrower.</summary>
internal interface ILoanReasons
{
    Task<string> SealAsync(Call call, LoanKey loan, string reason);

    Task<string?> OpenedAsync(TenantId tenant, string text);
}

internal sealed record SoleDecisionRow(
    string Id, string TenantId, string Decision, string AdminId, DateTimeOffset At, string? LoanKey, string Reason)
{
    public bool IsDone { get; init; }
}

/// <summary>A decision that one admin has approved alone.</summary>
/// <param name="Decision">Its kind, such as ReversingPayment.</param>
/// <param name="By">ID of the admin.</param>
/// <param name="At">When it was approved.</param>
/// <param name="LoanKey">Key of the loan that it is about; null if there is none.</param>
/// <param name="Reason">The reason in words; null if release 1.x took none, or the borrower is erased.</param>
/// <param name="IsDone">False if the command was then refused, or its outcome is not known.</param>
internal sealed record SoleDecision(
    string Decision, ActorId By, DateTimeOffset At, LoanKey? LoanKey, string? Reason, bool IsDone)
{
    public override string ToString() => Decision;
}
