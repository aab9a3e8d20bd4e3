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
        foreach (var person in await store.DoAsync(db => db.Set<GuaranteeLoanRow>()
            .Where(row => row.TenantId == tenant.Value).Select(row => row.UserId).Distinct().Order().ToListAsync()))
            foreach (var (loan, given) in await guarantors.GivenAsync(tenant, new(person)))
                yield return new { UserId = person, LoanKey = loan.Key, given.Number, given.Status, given.Figures };
    }
}
