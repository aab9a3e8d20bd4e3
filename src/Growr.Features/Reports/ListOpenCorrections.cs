using System.Text.Json.Serialization;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Payments;

namespace Growr.Features.Reports;

/// <summary>
/// Corrections that are half done, oldest first. Each is listed until the books show its last step, and a mistake
/// at most until the month of its reversal is closed. Payouts are in `misenteredPayouts` instead, and the parts of a
/// transfer that is divided again in `undividedTransfers`.
/// </summary>
[Named("openCorrections"), Needs(Act.MoveLoans), Costly]
internal sealed record ListOpenCorrections : ListQuery<Page<OpenCorrection>>
{
    protected override async Task<Page<OpenCorrection>> RunAsync(Call call)
    {
        var book = await CashBook.AllAsync(call.Node, call.OwnTenant);
        var closed = (await call.Get<Months>().AllAsync(call.Tenant)).Where(month => month.ClosedAt is not null);
        var firstOpenOn = closed.Select(one => one.Month.AddMonths(1)).DefaultIfEmpty().Max();
        var reversals = new Reversals(call, await call.Node.ListsAsync(call.Tenant), book,
            await CapitalAccounts.OfAsync(call), await call.Node.Dates.DaysOfAsync(call.Organization), firstOpenOn);
        List<OpenCorrection> open = [.. await reversals.OpenAsync(), .. await OverdrawnAsync(call, book)];
        return this.PageOf(open, "correction/", one => $"{one.On:O}/{one.Key}/{one.Amount.Currency}");
    }

    private static async Task<List<OpenCorrection>> OverdrawnAsync(Call call, List<CashEntry> book)
    {
        var (moved, open) = (await CashMovements.ReadAsync(call), new List<OpenCorrection>());
        foreach (var person in moved.People.Union(book.Select(entry => entry.AgentId).OfType<ActorId>()))
            open.AddRange(
                from cash in await moved.OfAsync(person)
                where cash.Held.IsNegative
                select new OpenCorrection(CorrectionStep.ExplainCash, person.Value, -cash.Held));
        return open;
    }
}

/// <summary>The step that a correction still needs.</summary>
/// <param name="Step">What is to be done.</param>
/// <param name="Key">Key of the payment or the entry; for EXPLAIN_CASH the ID of the person.</param>
/// <param name="Amount">The amount, always above zero.</param>
/// <param name="On">The value date of the payment or the entry; null for EXPLAIN_CASH.</param>
/// <param name="Proof">Its reference; null for cash.</param>
internal sealed record OpenCorrection(
    CorrectionStep Step, string Key, Money Amount, DateOnly? On = null, string? Proof = null)
{
    /// <summary>Key of the payment's loan; null for other money.</summary>
    public LoanKey? LoanKey { get; init; }

    /// <summary>Key of the project of capital; null for other money.</summary>
    public ProjectKey? ProjectKey { get; init; }

    /// <summary>ID of the investment that capital belongs to; null for other money.</summary>
    public string? IntentId { get; init; }
}

/// <summary>What finishes a correction.</summary>
[JsonConverter(typeof(CodeEnumConverter<CorrectionStep>))]
internal enum CorrectionStep
{
    /// <summary>A repayment was reversed with `enteredWrongly`. Enter it again.</summary>
    EnterRepayment,

    /// <summary>The same for a refund, a cash-back or the return of a deposit. Do not send it again.</summary>
    EnterReturn,

    /// <summary>The same for an entry of capital.</summary>
    EnterCapital,

    /// <summary>Another part of this payment's transfer has bounced. Reverse this one too.</summary>
    ReversePart,

    /// <summary>The same for money of that transfer that is held for others.</summary>
    ReverseHeld,

    /// <summary>A person's cash is below zero. Enter the missing payment or the surplus, or correct the cash book.
    /// </summary>
    ExplainCash,

    /// <summary>An entry of the cash book was reversed with `enteredWrongly`. Enter it again.</summary>
    EnterCashEntry,

    /// <summary>The yield or the principal of this entry's transfer has bounced. Reverse this entry too.</summary>
    ReverseCapital,
}
