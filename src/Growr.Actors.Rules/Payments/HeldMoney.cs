using System.Diagnostics;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Payments.CashEntryStatus;
using static Growr.Actors.Payments.CashFloatEvents;

namespace Growr.Actors.Payments;

/// <summary>Money in the organization's accounts that belongs to somebody else.</summary>
/// <param name="Entry">The entry of the cash book by which it came.</param>
/// <param name="Rest">What has neither been paid out nor repaid a loan.</param>
public sealed record HeldMoney(CashEntry Entry, Money Rest)
{
    /// <summary>Those of the office's cash book that still have a rest.</summary>
    public static IEnumerable<HeldMoney> In(IReadOnlyCollection<CashEntry> book)
    {
        var used = book.Where(entry => entry.Status == Posted).ToLookup(entry => entry.Facts.HeldKey);
        return book.Where(IsHeld).Select(held => new HeldMoney(held, Less(held, used[held.Key])))
            .Where(held => held.Rest.IsPositive);
    }

    /// <summary>The entry of the cash book for a repayment that takes held money.</summary>
    public static CashFacts UseBy(PaymentFacts repayment) =>
        new(CashEntryKind.HeldRepayment, repayment.Rail, To: null, repayment.Amount, repayment.Proof!, repayment.On)
        {
            HeldKey = repayment.Move!.HeldKey,
        };

    /// <summary>Decides what a payment asks of the office's cash book.</summary>
    internal static Decision<ICashFloatEvent> Decide(CashFloat book, ICashFloatCommand command, EventMeta meta) =>
        command switch
        {
            CashFloatCommands.UseHeld use when book.Entries.Exists(entry => entry.Key == use.Key) =>
                AlreadyDone<ICashFloatEvent>(),
            CashFloatCommands.UseHeld use when UseFault(book.Entries, use.Facts) is { } fault => fault,
            // The payment has had its approval.
            CashFloatCommands.UseHeld use => Accept<ICashFloatEvent>(
                new EntryProposed(meta, use.Key, use.Facts), new ProposalDecided(meta, use.Key, IsConfirmed: true)),
            CashFloatCommands.RestoreHeld restore =>
                book.Entries.Exists(entry => entry.Key == restore.Key && entry.Status == Posted)
                    ? Accept<ICashFloatEvent>(new ProposalDecided(meta, restore.Key, IsConfirmed: true))
                    : AlreadyDone<ICashFloatEvent>(),
            _ => throw new UnreachableException(command.GetType().Name),
        };

    /// <summary>Why a manual entry does not fit what is held; null also if it is not about held money.</summary>
    internal static Refusal? FaultOf(IReadOnlyCollection<CashEntry> book, CashFacts facts) => facts switch
    {
        { Kind: CashEntryKind.HeldRepayment } =>
            Refusal.Invalid("kind", "This is not a manual entry. Move the held money to the loan instead."),
        _ when facts.HeldFor.HasValue != (facts.Kind == CashEntryKind.Held) =>
            Refusal.Invalid("heldFor", "Say why the money is held. Other entries have no such reason."),
        _ when facts.HeldKey is not null != (facts.Kind == CashEntryKind.HeldPayout) =>
            Refusal.Invalid("heldKey", "Name the held money that was paid out. Other entries name none."),
        { MemberId: not null, Kind: not CashEntryKind.Held } =>
            Refusal.Invalid("memberId", "Only held money can name a member."),
        { Kind: not (CashEntryKind.Held or CashEntryKind.HeldPayout) } => null,
        { Account: not (PaymentRail.Cash or PaymentRail.Bank or PaymentRail.MobileMoney) } =>
            Refusal.Invalid("account", "Money for others is held in cash, at the bank or as mobile money."),
        _ => facts.HeldKey is null ? null : UseFault(book, facts),
    };

    /// <summary>Why held money cannot leave. What is proposed to leave cannot leave twice.</summary>
    public static Refusal? UseFault(IReadOnlyCollection<CashEntry> book, CashFacts use)
    {
        if (book.FirstOrDefault(entry => entry.Key == use.HeldKey && IsHeld(entry)) is not { } held)
            return NotFound;
        var left = Less(held, UsesOf(book, held));
        if (use.Amount.Currency != left.Currency || use.Amount > left)
            return Refusal.Invalid("amount", $"Only {left} of this money is still held.");
        return use.On < held.Facts.On
            ? Refusal.Invalid("valueDate", $"The money came on {held.Facts.On:yyyy-MM-dd}. Give that or a later day.")
            : null;
    }

    /// <summary>Why an entry cannot be reversed; null also if it is not about held money.</summary>
    public static Refusal? ReversalFault(IReadOnlyCollection<CashEntry> book, CashEntry entry) =>
        entry.Facts.Kind == CashEntryKind.HeldRepayment
            ? Refuse(Codes.IllegalState, "This money has repaid a loan. Reverse that payment instead.")
        : UsesOf(book, entry).Any()
            ? Refuse(Codes.IllegalState, "Some of this money was paid out or has repaid a loan. Reverse that first.")
        : null;

    public static Refusal NotFound => new(Codes.NotFound, "No such money is held.");

    private static bool IsHeld(CashEntry entry) => entry is { Status: Posted, Facts.Kind: CashEntryKind.Held };

    private static IEnumerable<CashEntry> UsesOf(IEnumerable<CashEntry> book, CashEntry held) =>
        book.Where(entry => entry.Facts.HeldKey == held.Key && entry.Status is Posted or Proposed);

    private static Money Less(CashEntry held, IEnumerable<CashEntry> uses) =>
        uses.Aggregate(held.Facts.Amount, (rest, use) => rest - use.Facts.Amount);
}
