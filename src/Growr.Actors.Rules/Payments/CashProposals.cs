using System.Diagnostics;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Payments.CashEntryStatus;
using static Growr.Actors.Payments.CashFloatCommands;
using static Growr.Actors.Payments.CashFloatEvents;

namespace Growr.Actors.Payments;

/// <summary>The changes of a cash book that need approval: manual entries, and reversals.</summary>
public static class CashProposals
{
    public static Refusal Gone =>
        new(Codes.NotFound, "This proposal does not wait any more. Look at the cash book again.");

    internal static Decision<ICashFloatEvent> Decide(CashFloat book, ICashFloatCommand command, EventMeta meta) =>
        command switch
        {
            ProposeEntry entry when (FaultOf(entry.Facts, entry.Today) ?? IfKnown(book, entry)
                ?? HeldMoney.FaultOf(book.Entries, entry.Facts)) is { } fault => fault,
            ProposeEntry { Collected: { } collected } entry
                when HolderFault(entry.Facts, book.HeldOf(collected)) is { } fault => fault,
            ProposeEntry { IsApproved: true } entry => Accept<ICashFloatEvent>(
                new EntryProposed(meta, entry.Key, entry.Facts), new ProposalDecided(meta, entry.Key, true)),
            ProposeEntry entry => Accept<ICashFloatEvent>(new EntryProposed(meta, entry.Key, entry.Facts)),
            ProposeReversal wanted => book.Entries.Find(entry => entry.Key == wanted.Key) switch
            {
                not { Status: Posted } => Refuse(Codes.IllegalState, "Only an entry that counts can be reversed."),
                { Proposal.DecidedBy: null } => Refuse(Codes.IllegalState,
                    "The reversal of this entry is proposed already. Confirm or reject that proposal."),
                var entry when HeldMoney.ReversalFault(book.Entries, entry) is { } fault => fault,
                _ => Accept<ICashFloatEvent>(new ReversalProposed(meta, wanted.Key, wanted.ProposalId, wanted.Reason)
                {
                    EnteredWrongly = wanted.EnteredWrongly,
                }),
            },
            DecideProposal verdict => book.Entries.Find(entry => entry.Proposal?.Id == verdict.ProposalId) switch
            {
                not { Proposal.DecidedBy: null } => Gone,
                { Status: Posted } entry when verdict.IsConfirmed
                    && HeldMoney.ReversalFault(book.Entries, entry) is { } fault => fault,
                var entry => Accept<ICashFloatEvent>(new ProposalDecided(meta, entry.Key, verdict.IsConfirmed)),
            },
            _ => throw new UnreachableException(command.GetType().Name),
        };

    internal static CashEntry After(CashEntry entry, ProposalDecided decided) => entry with
    {
        Status = (entry.Status, decided.IsConfirmed) switch
        {
            (Proposed, false) => CashEntryStatus.Rejected,
            (Posted, true) => Reversed,
            _ => Posted,
        },
        Proposal = entry.Proposal! with { DecidedBy = decided.Meta.By },
    };

    private static Refusal? FaultOf(CashFacts facts, DateOnly today) => facts switch
    {
        { Kind: CashEntryKind.Deposit or CashEntryKind.Withdrawal }
            or { Account: PaymentRail.Cash, To: PaymentRail.Bank }
            or { Account: PaymentRail.Bank, To: PaymentRail.Cash } =>
            Refuse(Codes.Validation, "Enter cash that goes to the bank as a deposit, and cash from it as a "
                + "withdrawal."),
        { Kind: CashEntryKind.Handover } =>
            Refuse(Codes.Validation, "A handover is not a manual entry. Enter it for the person whose cash it was."),
        _ when (facts.To, facts.ToBankAccount) == (facts.Account, facts.BankAccount)
            || (facts.Kind == CashEntryKind.Transfer) != facts.To.HasValue =>
            new(Codes.Validation, "A transfer needs two different accounts. Other entries have only one.")
            {
                Field = "to",
            },
        _ => CashFloat.FaultOf(facts.Amount, facts.Reference, facts.On, today),
    };

    private static Refusal? HolderFault(CashFacts facts, Money held) =>
        !facts.CanHaveHolder() || facts.Account != PaymentRail.Cash
            ? Refuse(Codes.Validation, "Only cash that is missing, found or spent can be entered for a person.")
        : !facts.IsGain() && facts.Amount > held
            ? Refuse(Codes.Validation, $"{facts.Amount} is more than this person holds. Give at most {held}.")
        : null;

    // A bank gives its monthly charge the same reference each time.
    private static Refusal? IfKnown(CashFloat book, ProposeEntry entry) =>
        entry is { Facts.Kind: CashEntryKind.Transfer or CashEntryKind.Held, SharesReference: false }
            ? book.IfUsed(entry.Facts.Reference)
        : book.Entries.Exists(known => known.Status is Proposed or Posted
            && known.Facts with { Reference = entry.Facts.Reference } == entry.Facts
            && Reference.IsSame(known.Facts.Reference, entry.Facts.Reference))
            ? Refuse(Codes.Duplicate, "The cash book has this entry already. Give a second one its own reference.")
        : null;
}
