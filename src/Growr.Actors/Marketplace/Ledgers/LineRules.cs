using Growr.Actors.Common;
using Growr.Actors.Funding;

namespace Growr.Actors.Marketplace.Ledgers;

/// <summary>Which lines an investor can write.</summary>
public static class LineRules
{
    /// <summary>
    /// The line as it is stored. It says how its entry stood, and a second confirmation corrects the first.
    /// </summary>
    public static LedgerLine Completed(this Ledger ledger, LedgerLine line) =>
        ledger.ItemOf(line) is not { } item ? line : line with
        {
            Seen = item.Digest,
            Reference = line.Reference ?? Short(item.Reference),
            Replaces = line.Replaces ?? (line.Kind == LineKind.Received ? item.Arrival?.Id : null),
        };

    /// <summary>Whether two lines come from the same command.</summary>
    public static bool IsRepeatedBy(this LedgerLine stored, LedgerLine line) => stored == line with
    {
        Seen = stored.Seen,
        Reference = line.Reference ?? stored.Reference,
        Replaces = line.Replaces ?? stored.Replaces,
        On = line.Kind == LineKind.Disputed ? stored.On : line.On,
    };

    /// <param name="ledger">As it is before the line.</param>
    /// <param name="line">What the investor has typed.</param>
    /// <param name="lastDay">The latest day that is not in the future.</param>
    public static Refusal? RefusalOf(this Ledger ledger, LedgerLine line, DateOnly lastDay)
    {
        if (line.FaultIn(ledger.Currency) is { } fault)
            return fault;
        if (line.On > lastDay)
            return new Refusal(Codes.Validation, "This day is in the future.") { Field = "on" };
        // The lender never sees a value, so it could not follow a correction between the two kinds.
        if (line.Replaces is { } id
            && !ledger.Lines.Any(old => old.Id == id && old.Kind == LineKind.Valued == (line.Kind == LineKind.Valued)))
            return new Refusal(Codes.NotFound, "There is no such note to correct.") { Field = "replaces" };
        if (line.FundingKey is not null)
            return EntryFault(ledger.ItemOf(line), line);
        if (line.Kind == LineKind.Valued)
            return null;
        if (line.Gross().IsZero && line.Replaces is null)
            return new Refusal(Codes.Validation, $"{line.Amount} cannot be entered. Give an amount above zero.")
            {
                Field = "amount",
            };
        return line.Gross().IsPositive && ledger.Lines.Any(old => old.Id != line.Replaces && IsSameTransfer(old, line))
            ? new Refusal(Codes.Duplicate, "You have already noted this transfer.") { Field = "reference" }
            : null;
    }

    private static Refusal? EntryFault(LedgerItem? item, LedgerLine line) => item switch
    {
        null => new Refusal(Codes.NotFound, "The lender has not stated this entry.") { Field = "fundingKey" },
        { PaymentType: FundingDirection.Incoming, Counts: true } when line.Gross().IsPositive =>
            new Refusal(Codes.IllegalState, "This entry is your own payment, and it still counts.")
            {
                Field = "fundingKey",
            },
        _ => null,
    };

    private static bool IsSameTransfer(LedgerLine one, LedgerLine other) =>
        (one.Kind, one.Gross(), one.On) == (other.Kind, other.Gross(), other.On)
        && EntryHistory.TransferOf(one.Reference) == EntryHistory.TransferOf(other.Reference);

    private static LedgerItem? ItemOf(this Ledger ledger, LedgerLine line) =>
        line.FundingKey is null ? null : ledger.Items.FirstOrDefault(item => item.FundingKey == line.FundingKey);

    private static string? Short(string? reference) => reference?.Length <= LedgerLine.TextCharsMax ? reference : null;
}
