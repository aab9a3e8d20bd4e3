using System.Text.Json.Serialization;
using Growr.Actors.Accounting;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Sheets;

namespace Growr.Features.Reports;

/// <summary>
/// The entries of a month, and of earlier days, that wait for approval, oldest first. While there are any,
/// `proposeMonthClosing` is refused.
/// </summary>
/// <param name="Month">Any day of the month.</param>
[Named("entriesToApprove"), Needs(Act.MoveLoans), Costly]
internal sealed record ListEntriesToApprove(DateOnly Month) : ListQuery<Page<EntryToApprove>>
{
    public async Task<List<EntryToApprove>> FindAsync(Call call)
    {
        var lists = await call.Node.ListsAsync(call.OwnTenant);
        List<EntryToApprove> all =
        [
            .. Payments(call, lists), .. await ReversalsAsync(call), .. await CashAsync(call),
            .. await CapitalAsync(call), .. await SheetsAsync(call), .. await LoanChangesAsync(call, lists),
        ];
        return all.FindAll(entry => entry.On <= BookingCalendar.EndOfMonth(Month));
    }

    protected override async Task<Page<EntryToApprove>> RunAsync(Call call) =>
        this.PageOf(await FindAsync(call), "waiting/", one => $"{one.On:O}/{one.Kind}/{one.Key}");

    // Money that goes out counts from its confirmation, unless its order names a day. A code is no approval.
    private static IEnumerable<EntryToApprove> Payments(Call call, ListReader lists) =>
        from one in call.WithLast<PaymentEvents.PaymentAdded>(
            lists.Payments(new() { Status = PaymentStatus.Pending, NeedsChecker = true }))
        let payment = one.Payment
        where (payment.Direction == PaymentDirection.Repayment || one.Event.IsDated)
            && !(one.Event.CodeExpiresAt <= call.Now)
        select new EntryToApprove(WaitingKind.Payment, payment.Key.Value, payment.On, payment.Amount)
        {
            LoanKey = payment.LoanKey,
        };

    private static async Task<IEnumerable<EntryToApprove>> ReversalsAsync(Call call)
    {
        var today = await call.TodayAsync();
        return from request in await ListReversalRequests.OpenAsync(call)
               let payment = request.Payment
               let day = ReversalProposal.DayOf(call, payment, request.EnteredWrongly, request.ValueDate, today)
               select new EntryToApprove(WaitingKind.Reversal, payment.Key.Value, day, payment.Facts.Amount)
               {
                   LoanKey = payment.Facts.LoanKey,
               };
    }

    private static async Task<IEnumerable<EntryToApprove>> CashAsync(Call call) =>
        from entry in await CashBook.AllAsync(call.Node, call.Tenant)
        where entry.Proposal is { DecidedBy: null }
        select new EntryToApprove(WaitingKind.Cash, entry.Key, entry.Facts.On, entry.Facts.Amount);

    private static async Task<IEnumerable<EntryToApprove>> CapitalAsync(Call call) =>
        from account in await CapitalAccounts.OfAsync(call)
        from row in account.WaitingRows()
        select new EntryToApprove(WaitingKind.Capital, row.Key.Value, row.ValueDate, row.Amount)
        {
            ProjectKey = account.ProjectKey,
        };

    private static async Task<IEnumerable<EntryToApprove>> SheetsAsync(Call call) =>
        from sheet in await call.Get<SheetIndex>().UnsettledAsync(call.Tenant)
        where sheet.Status == SheetStatus.Waiting
        select new EntryToApprove(WaitingKind.Sheet, sheet.Id, sheet.On, sheet.Sum(line => line.Paid));

    // Other changes count from their confirmation.
    private static async Task<List<EntryToApprove>> LoanChangesAsync(Call call, ListReader lists)
    {
        var dated = new List<EntryToApprove>();
        foreach (var row in lists.Rows(Tables.Loans, GuaranteeAccess.Waiting(LoanWaits.SecondAdmin)))
            if ((await call.FindAnyLoanAsync(row.Key))?.Proposal is { Correction: var change } proposal
                && (proposal.ValueDate ?? change?.ValueDate ?? change?.FromOn) is { } on)
                dated.Add(new(WaitingKind.LoanChange, row.Key.Value, on, change?.Amount) { LoanKey = row.Key });
        return dated;
    }
}

/// <summary>An entry that waits for approval.</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Key">Key of the payment, the entry, the sheet or the loan.</param>
/// <param name="On">The day from which it would count.</param>
/// <param name="Amount">The amount; null for a pause or a write-off.</param>
internal sealed record EntryToApprove(WaitingKind Kind, string Key, DateOnly On, Money? Amount)
{
    /// <summary>Key of its loan; null if it is not about one loan.</summary>
    public LoanKey? LoanKey { get; init; }

    /// <summary>Key of the project of capital; null for other entries.</summary>
    public ProjectKey? ProjectKey { get; init; }
}

/// <summary>What waits for approval.</summary>
[JsonConverter(typeof(CodeEnumConverter<WaitingKind>))]
internal enum WaitingKind
{
    /// <summary>A repayment, or money to a borrower whose order names its day.</summary>
    Payment,

    /// <summary>The reversal of a payment.</summary>
    Reversal,

    /// <summary>An entry of the cash book, or its reversal.</summary>
    Cash,

    /// <summary>An entry of capital, or its reversal.</summary>
    Capital,

    /// <summary>A collection sheet, or its correction.</summary>
    Sheet,

    /// <summary>A waiver, a pause or a write-off that names its day.</summary>
    LoanChange,
}
