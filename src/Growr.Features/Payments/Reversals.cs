using System.Security.Cryptography;
using System.Text;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Payments;

/// <summary>Keeps an admin's request to take a payment back, for a day.</summary>
internal sealed class Reversals(AccountsStore store, Approvals approvals, TimeProvider clock)
{
    /// <summary>The requests that count: not too old, and by an admin who has not left and is not blocked.</summary>
    public async Task<List<ReversalRow>> OpenAsync(TenantId tenant, LoanKey? loan)
    {
        var (old, key, open) = (clock.GetUtcNow() - Kept, loan?.Value, new List<ReversalRow>());
        var rows = await store.DoAsync(db => db.Set<ReversalRow>().AsNoTracking()
            .Where(row => row.TenantId == tenant.Value && row.At > old && (key == null || row.LoanKey == key))
            .ToListAsync());
        foreach (var ofOne in rows.GroupBy(row => row.AskedBy))
            if (await approvals.CountsAsync(new(ofOne.Key)))
                open.AddRange(ofOne);
        return open;
    }

    /// <summary>Another admin's request for the same payment. Without one it is null, and this one is kept.</summary>
    public async Task<ReversalRow?> MatchAsync(ReversalRow asked)
    {
        var old = asked.At - Kept;
        await store.ChangeAsync(db =>
            db.Set<ReversalRow>().Where(row => row.TenantId == asked.TenantId && row.At <= old).ExecuteDeleteAsync());
        var other = await KeepAsync(asked, replaced: asked.AskedBy);
        return other is not null && !await approvals.CountsAsync(new(other.AskedBy))
            ? await KeepAsync(asked, replaced: other.AskedBy)
            : other;
    }

    /// <exception cref="RefusedError">CONFLICT: the request that an admin has read is not the open one.</exception>
    public async Task RequireOpenAsync(TenantId tenant, LoanKey loan, PaymentKey payment, string? read)
    {
        if (read is not null && (await OpenAsync(tenant, loan)).Find(row => row.Id == payment.Value)?.Digest() != read)
            throw new RefusedError(
                Codes.Conflict, "This request was changed or withdrawn since you read it. Read it again.");
    }

    public Task ForgetAsync(PaymentKey payment) => store.ChangeAsync(db =>
        db.Set<ReversalRow>().Where(row => row.Id == payment.Value).ExecuteDeleteAsync());

    private Task<ReversalRow?> KeepAsync(ReversalRow asked, string replaced) => store.DoAsync(async db =>
    {
        if (await db.Set<ReversalRow>().FindAsync(asked.Id) is not { } first)
            db.Set<ReversalRow>().Add(asked);
        else if (first.AskedBy == replaced || first.AskedBy == asked.AskedBy)
            db.Entry(first).CurrentValues.SetValues(asked);
        else
            return first;
        return null;
    });

    private static readonly TimeSpan Kept = TimeSpan.FromDays(1);
}

/// <summary>An admin's request to take a payment back.</summary>
internal sealed class ReversalRow
{
    /// <summary>The key of the payment.</summary>
    public required string Id { get; init; }

    public required string TenantId { get; init; }
    public required string LoanKey { get; init; }
    public required string AskedBy { get; init; }
    public required DateTimeOffset At { get; init; }

    /// <summary>As <see cref="Loans.BorrowerTexts"/> has sealed it.</summary>
    public required string Reason { get; init; }

    public required bool EnteredWrongly { get; init; }

    /// <summary>True if the request leaves it to the second admin whether the payment was entered wrongly.</summary>
    public bool IsCauseOpen { get; init; }

    /// <summary>The day number of <see cref="ValueDate"/>.</summary>
    public int? ValueDay { get; init; }

    public DateOnly? ValueDate => ValueDay is { } day ? DateOnly.FromDayNumber(day) : null;

    /// <summary>It changes with everything that the second admin decides on.</summary>
    public string Digest() => Convert.ToHexStringLower(
        SHA256.HashData(Encoding.UTF8.GetBytes($"{Id} {AskedBy} {EnteredWrongly} {ValueDay} {Reason}")), 0, 16);
}
