using Growr.Features.Core.Store;
using Growr.Features.Loans;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Guarantees;

/// <summary>The limits and guarantees in the export of an organization. Its events have guarantors sealed.</summary>
internal sealed class GuarantorsFile(AccountsStore store, Guarantors guarantors) : IExportedFile
{
    public string Name => "guarantors.jsonl";

    public async IAsyncEnumerable<object> LinesAsync(TenantId tenant, BookValues books)
    {
        foreach (var limit in await store.DoAsync(db => db.Set<GuaranteeLimitRow>()
            .Where(row => row.TenantId == tenant.Value).OrderBy(row => row.UserId).ToListAsync()))
            yield return new { UserId = limit.UserId == "" ? null : limit.UserId, Limit = limit.Amount() };
        await foreach (var (person, (loan, given)) in guarantors.AllAsync(tenant))
            yield return new { UserId = person.Value, LoanKey = loan.Key, given.Number, given.Status, given.Figures };
    }
}
