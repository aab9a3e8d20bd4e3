using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Projects;

namespace Growr.Actors.Books;

/// <summary>Every movement of capital into and out of the tenant's projects, and who means to invest.</summary>
public sealed class FundingBook : IBook
{
    public IEnumerable<BookRow> Project(JournalEntry entry) => entry.Event switch
    {
        FundingEvents.DepositsUsed used =>
            [new(BookKeys.DepositsUsed(used.ProjectKey, entry.Seq), Record(used, used.Amount - used.From, used.On))],
        MissingCashEvents.MissingCashNoted noted => RowsOf(noted, entry.Seq),
        MissingCashEvents.LostCashWrittenOff written =>
            [new(BookKeys.CostWriteOff(written.ProjectKey, entry.Seq), Record(written, written.LostCash, written.On))],
        IFundingEvent { ProjectKey: var project } => Touched(entry).Select(touched => new BookRow(BookKeys.Funding(project, touched.Seq), Record(project, touched))),
        IntentEvents.LineNoted { WithoutContractIn: { } project } noted => [IntentRows.OfLine(noted, project)],
        IIntentEvent { IntentId: var intent } => IntentRows.Of(entry, intent),
        _ => [],
    };

    // Its rows depend on the entry alone.
    public void Replay(JournalEntry entry) { }

    private static IEnumerable<BookRow> RowsOf(MissingCashEvents.MissingCashNoted noted, long seq)
    {
        foreach (var (on, amount) in noted.Difference.Changes)
            yield return new(BookKeys.LostCash(noted.ProjectKey, seq, on), Record(noted, amount, on));
        foreach (var (on, amount) in noted.Difference.Uses ?? [])
            yield return new(BookKeys.UsedCash(noted.ProjectKey, seq, on), Record(noted, amount, on));
        if (noted.Difference.OwedFrom is { } from)
            yield return new(BookKeys.CashOwedFrom(noted.ProjectKey), new() { ["on"] = Rows.Value(from), ["v"] = 1 });
    }

    /// <summary>A movement of capital as the full book stores it.</summary>
    private static JsonObject Record(ProjectKey project, TouchedRow touched)
    {
        var (seq, view, source) = touched;
        return Rows.Of(view.Row).With(new JsonObject
        {
            ["seq"] = seq,
            ["projectKey"] = project.Value,
            ["fundingToken"] = TokenOf(touched),
            ["currency"] = view.Row.Amount.Currency.Code,
            ["fundingAddress"] = source?.FundingAddress,
            ["repaymentAddress"] = source?.RepaymentAddress,
            ["status"] = Rows.Value(view.Status),
            ["receipt"] = view.Receipt,
            ["unmatched"] = view.Unmatched?.Code,
            ["at"] = Rows.Value(view.RecordedAt),
            ["v"] = 1,
        }).WithoutNulls();
    }

    /// <summary>A change of used deposits or of lost cash. Its amount is below zero after a recovery.</summary>
    private static JsonObject Record(IFundingEvent change, Money amount, DateOnly on) => new()
    {
        ["projectKey"] = change.ProjectKey.Value,
        ["amount"] = Rows.Value(amount),
        ["currency"] = amount.Currency.Code,
        ["on"] = Rows.Value(on),
        ["at"] = Rows.Value(change.Meta.At),
        ["v"] = 1,
    };

    /// <summary>Whether an event changes the sources or rows of an account.</summary>
    internal static bool IsAboutCapital(IFundingEvent @event) => @event
        is FundingEvents.FundingSourceRegistered or FundingEvents.SourceStatusChanged or FundingEvents.AccountClosed
        or FundingEvents.FundingAnnounced or FundingEvents.FundingReceived or FundingEvents.FundingUnmatched
        or FundingEvents.FundingRepaid or FundingEvents.FundingRejected or FundingEvents.FundingReverted
        or FundingEvents.ReceiptAttached;

    internal static string TokenOf(TouchedRow touched) => touched.Source?.TokenName ?? touched.View.Row.Amount.Currency.Code;

    /// <summary>The rows an event wrote or changed.</summary>
    internal static IEnumerable<TouchedRow> Touched(JournalEntry entry)
    {
        var account = (FundingAccount)entry.State;
        FundingKey[] keys = entry.Event switch
        {
            FundingEvents.FundingAnnounced { IsTentative: false } announced => [announced.Row.Key],
            FundingEvents.FundingReceived received => [received.Row.Key],
            FundingEvents.FundingUnmatched unmatched => [unmatched.Row.Key],
            FundingEvents.FundingRepaid repaid => [repaid.Row.Key],
            FundingEvents.FundingRejected { FundingKey: var key } when account.Rows.Refused.Contains(key) => [key],
            FundingEvents.FundingReverted reverted => [reverted.Row.Key, reverted.Row.Reverts!.Value],
            FundingEvents.ReceiptAttached receipt => [receipt.FundingKey],
            _ => [],
        };
        return from place in keys.Select(key => account.Rows.Places[key]).Order()
               let view = account.Rows.Booked[place]
               select new TouchedRow(place + 1L, view, account.Capital!.Find(view.Row.FundingId)?.Terms);
    }

    /// <param name="Seq">Place in the account, from 1.</param>
    /// <param name="View">The row as it stands.</param>
    /// <param name="Source">Where its money came or went through; null while nobody knows.</param>
    internal sealed record TouchedRow(long Seq, FundingRowView View, FundingSource? Source);
}
