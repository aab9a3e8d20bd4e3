using Growr.Actors.Books;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Registers;

namespace Growr.Features.Rails;

/// <summary>
/// Finds mobile money that would count twice because its reference was mistyped: once as the provider has reported it,
/// and once as a person has entered it. Two references that the provider knows are always two payments.
/// </summary>
internal sealed class AlikeRepayments(GrowrNode node, RailReports reports, LoanLookup lookup)
{
    /// <summary>Whether a borrower has an entry by hand that may be this reported money.</summary>
    public async Task<bool> IsEnteredAsync(TenantId tenant, LoanKey loan, string proof, Money amount, DateOnly day)
    {
        foreach (var entry in await FindAsync(tenant, loan, amount, day))
            if (MayMean(entry.Rail, entry.Proof!, proof) && await reports.FindAsync(tenant, entry.Proof!) is null)
                return true;
        return false;
    }

    /// <summary>Whether a borrower has reported money that may be this entry by hand.</summary>
    public async Task<bool> IsReportedAsync(TenantId tenant, HandEntry.Incoming entry)
    {
        foreach (var posted in await FindAsync(tenant, entry.For.LoanKey!.Value, entry.Amount, entry.On))
            if (MayMean(entry.Rail, entry.Proof, posted.Proof!)
                && await reports.FindAsync(tenant, posted.Proof!) is not null)
                return true;
        return false;
    }

    // People also choose the wrong rail.
    private static bool MayMean(PaymentRail? rail, string typed, string reported) =>
        rail == PaymentRail.MobileMoney || SameMoney.MayBeMistyped(typed, reported);

    private async Task<IEnumerable<PaymentFacts>> FindAsync(TenantId tenant, LoanKey loan, Money amount, DateOnly day)
    {
        // The first of the two may have gone to another loan of the borrower, or paid one off.
        var named = (await node.Lending.Find(tenant, loan))!;
        var loans = await lookup.BorrowerOfAsync(tenant, named) is { } borrower
            ? await lookup.LoansOfAsync(tenant, borrower.Id)
            : [named];
        var posted =
            from paid in loans.SelectMany(own => own.Payments)
            where !paid.IsReversed && SameMoney.IsNear(paid.On, day)
            select paid.PaymentKey;
        var waiting =
            from row in node.BooksOf(tenant).Read("payments").Rows(BookKeys.PaymentsOf(loan))
            let entry = PaymentEntry.Of(row.Value)
            where entry.Status == PaymentStatus.Pending
            select entry.Key;
        return
            from payment in await Task.WhenAll(posted.Union(waiting).Select(key => node.Payments.Find(tenant, key)))
            where payment is { Facts.Proof: not null, Status: PaymentStatus.Pending or PaymentStatus.Confirmed }
            where payment.Method is not (ConfirmationMethod.TopUp or ConfirmationMethod.Moved)
            let facts = payment.Facts
            where SameMoney.IsAlike(facts.TransferTotal ?? facts.Amount, facts.On, amount, day)
            select facts;
    }
}
