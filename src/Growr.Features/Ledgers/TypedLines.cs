using Growr.Actors.Marketplace.Ledgers;

namespace Growr.Features.Ledgers;

/// <summary>Makes lines of what an investor has typed, for a lender of this node or of another.</summary>
internal static class TypedLines
{
    public static LedgerLine Paid(this Call call, Money amount, DateOnly on, string reference, string? replaces) =>
        call.Line(LineKind.Paid, amount, on, replaces) with { Reference = Input.Words(reference) };

    public static LedgerLine Received(
        this Call call, FundingKey? fundingKey, Money amount, DateOnly on, (Money? Tax, Money? Charges) kept,
        string? reference, string? replaces) => call.Line(LineKind.Received, amount, on, replaces) with
        {
            FundingKey = fundingKey,
            Tax = kept.Tax,
            Charges = kept.Charges,
            Reference = reference is null ? null : Input.Words(reference),
        };

    public static LedgerLine Disputed(
        this Call call, Currency currency, DateOnly today, FundingKey fundingKey, string reason, string? replaces) =>
        call.Line(LineKind.Disputed, Money.Zero(currency), today, replaces) with
        {
            FundingKey = fundingKey,
            Reason = Input.Words(reason),
        };

    public static LedgerLine Valued(this Call call, Money amount, DateOnly on, string reason, string? replaces) =>
        call.Line(LineKind.Valued, amount, on, replaces) with { Reason = Input.Words(reason) };

    /// <summary>The line as it is to be stored; null for the repeat of a command.</summary>
    /// <exception cref="RefusedError">It cannot be written.</exception>
    public static LedgerLine? Checked(LedgerFacts facts, LedgerLine line)
    {
        if (facts.Lines.FirstOrDefault(stored => stored.Id == line.Id) is { } earlier)
            return earlier.IsRepeatedBy(line) ? null :
                throw new RefusedError(Codes.Conflict, "This command id was used for something else.");
        var ledger = Ledger.Of(facts);
        // The investor's own day can be ahead of ours.
        return ledger.RefusalOf(line, facts.Today.AddDays(1), facts.SignedOn) is { } refusal
            ? throw new RefusedError(refusal)
            : ledger.Completed(line);
    }

    private static LedgerLine Line(this Call call, LineKind kind, Money amount, DateOnly on, string? replaces) =>
        new(call.NewId("line"), kind, amount, on) { Replaces = replaces is null ? null : Input.Id(replaces) };
}
