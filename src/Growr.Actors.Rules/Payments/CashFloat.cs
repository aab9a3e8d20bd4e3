using System.Collections.Immutable;
using System.Diagnostics;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;

namespace Growr.Actors.Payments;

/// <summary>
/// The cash book of one person, or of the office. The payments know what cash a person has taken from borrowers, and
/// nobody deposits or hands over more than that. It is rebuilt from its events.
/// </summary>
public sealed record CashFloat(EntityId Id, ImmutableList<CashEntry> Entries)
    : IAggregate<CashFloat, ICashFloatCommand, ICashFloatEvent>
{
    // Deposits, withdrawals, transfers and held money use up their reference. Other manual entries can repeat one, but
    // not with the same day and amount.

    public const int ReferenceLengthMax = 140;

    /// <summary>In place of a person, for the organization's own cash, which it draws from the bank for payouts.
    /// </summary>
    public static readonly ActorId Office = new("office");

    /// <summary>The deposits that count.</summary>
    public ImmutableArray<CashDeposit> Deposits => Slips(CashEntryKind.Deposit);

    public static EntityId IdOf(TenantId tenant, ActorId person) => EntityId.Of(tenant, EntityKinds.Floats, person.Value);

    public static CashFloat Empty(EntityId id) => new(id, []);

    public Decision<ICashFloatEvent> Decide(ICashFloatCommand command, EventMeta meta) => command switch
    {
        CashFloatCommands.DepositCash deposit => Deposit(deposit, meta),
        CashFloatCommands.WithdrawCash withdrawal => Withdraw(withdrawal, meta),
        CashFloatCommands.HandOverCash handover => HandOver(handover, meta),
        CashFloatCommands.ConfirmDeposit seen => Confirm(seen, meta),
        CashFloatCommands.UseHeld or CashFloatCommands.RestoreHeld => HeldMoney.Decide(this, command, meta),
        _ => CashProposals.Decide(this, command, meta),
    };

    public CashFloat Apply(ICashFloatEvent @event) => @event switch
    {
        CashFloatEvents.CashDeposited { Deposit: var slip } => With(EntryOf(slip.Key, @event.Meta, ToBank(slip))),
        CashFloatEvents.CashWithdrawn { Withdrawal: var slip } => With(EntryOf(slip.Key, @event.Meta, FromBank(slip))),
        CashFloatEvents.CashHandedOver e => With(EntryOf(e.Key, e.Meta, ToOffice(e))),
        CashFloatEvents.DepositConfirmed e => Changed(e.Key, entry => entry with { SeenBy = e.Meta.By }),
        CashFloatEvents.EntryProposed e => With(EntryOf(e.Key, e.Meta, e.Facts) with
        {
            Status = CashEntryStatus.Proposed,
            Proposal = new(e.Key, e.Meta.By, null, null),
        }),
        CashFloatEvents.ReversalProposed e => Changed(e.Key, entry => entry with
        {
            Proposal = new(e.ProposalId, e.Meta.By, e.Reason, null) { MistakeAt = e.EnteredWrongly ? e.Meta.At : null },
        }),
        CashFloatEvents.ProposalDecided e => Changed(e.Key, entry => CashProposals.After(entry, e)),
        _ => throw new UnreachableException(@event.GetType().Name),
    };

    public IWire Answer(IEntityQuery query) => query switch
    {
        CashFloatQueries.GetCashFloat or CashFloatQueries.GetCashBook when Entries.IsEmpty => new Replies.Absent(Id),
        CashFloatQueries.GetCashBook => new CashBookView([.. Entries]),
        CashFloatQueries.GetCashFloat => new CashFloatView(Deposits, Entries.Count)
        {
            Withdrawals = Slips(CashEntryKind.Withdrawal) is [_, ..] some ? some : null,
            Handovers = Slips(CashEntryKind.Handover) is [_, ..] given ? given : null,
            Differences = Differences(CashEntryStatus.Posted) is [_, ..] differences ? differences : null,
        },
        _ => new Replies.NotUnderstood(Id, query.GetType().Name),
    };

    /// <summary>What was brought to the bank in a currency.</summary>
    public static Money Sum(IEnumerable<CashDeposit> deposits, Currency currency) =>
        deposits.Where(one => one.Amount.Currency == currency).Aggregate(Money.Zero(currency), (sum, one) => sum + one.Amount);

    private Decision<ICashFloatEvent> Deposit(CashFloatCommands.DepositCash wanted, EventMeta meta)
    {
        var on = wanted.ValueDate ?? wanted.On;
        var deposit = new CashDeposit(wanted.DepositKey, wanted.Amount, wanted.Reference.Trim(), on)
        {
            BankAccount = wanted.BankAccount,
            Branch = wanted.Branch,
        };
        if (Entries.Find(known => known.Key == deposit.Key) is { } known)
            return known.Slip() with { Branch = deposit.Branch } == deposit
                ? AlreadyDone<ICashFloatEvent>()
                : Refuse(Codes.Conflict, $"Deposit {deposit.Key} was entered with another amount, reference or day. "
                    + $"Enter a new one.");
        var used = wanted.SharesReference ? TwinFault(deposit) : IfUsed(deposit.Reference);
        if ((FaultOf(deposit.Amount, deposit.Reference, on, wanted.On) ?? used) is { } fault)
            return fault;
        var held = HeldOf(wanted.Collected);
        return deposit.Amount > held
            ? Refuse(Codes.Validation, $"{deposit.Amount} is more than the cash that is still to be deposited. Give "
                + $"at most {held}.")
            : Accept<ICashFloatEvent>(wanted.NeedsApproval
                ? new CashFloatEvents.EntryProposed(meta, deposit.Key, ToBank(deposit))
                : new CashFloatEvents.CashDeposited(meta, deposit));
    }

    private Decision<ICashFloatEvent> Withdraw(CashFloatCommands.WithdrawCash wanted, EventMeta meta)
    {
        var slip = new CashDeposit(wanted.Key, wanted.Amount, wanted.Reference.Trim(), wanted.ValueDate ?? wanted.On)
        {
            BankAccount = wanted.BankAccount,
        };
        var used = wanted.SharesReference ? TwinFault(slip) : IfUsed(slip.Reference);
        if ((FaultOf(slip.Amount, slip.Reference, slip.On, wanted.On) ?? used) is { } fault)
            return fault;
        return Accept<ICashFloatEvent>(wanted.NeedsApproval
            ? new CashFloatEvents.EntryProposed(meta, slip.Key, FromBank(slip))
            : new CashFloatEvents.CashWithdrawn(meta, slip));
    }

    private Refusal? TwinFault(CashDeposit slip) =>
        new ReferenceUse(slip.Reference, slip.Amount, slip.On, IsAtBank: true)
            .TwinFault(Entries.Where(entry => entry.HoldsReference()).Select(entry => entry.Facts.Use()));

    private Decision<ICashFloatEvent> HandOver(CashFloatCommands.HandOverCash wanted, EventMeta meta)
    {
        if (Entries.Exists(known => known.Key == wanted.Key))
            return AlreadyDone<ICashFloatEvent>();
        var (amount, held) = (wanted.Amount, HeldOf(wanted.Collected));
        var given = new CashFloatEvents.CashHandedOver(meta, wanted.Key, amount, wanted.On);
        return !amount.IsPositive ? Refuse(Codes.Validation, $"{amount} cannot be entered. Give an amount above zero.")
            : amount > held ? Refuse(Codes.Validation, $"{amount} is more than this person holds. Give at most {held}.")
            : Accept<ICashFloatEvent>(
                wanted.NeedsApproval ? new CashFloatEvents.EntryProposed(meta, given.Key, ToOffice(given)) : given);
    }

    private Decision<ICashFloatEvent> Confirm(CashFloatCommands.ConfirmDeposit seen, EventMeta meta)
    {
        var named = Entries.FindAll(entry =>
            entry is { Status: CashEntryStatus.Posted, Facts.Kind: CashEntryKind.Deposit }
            && Reference.IsSame(entry.Facts.Reference, seen.Reference) && entry.Key == (seen.Key ?? entry.Key));
        if (named.IsEmpty)
            return new Refusal(Codes.NotFound, "This person has no deposit with this reference.")
            {
                Field = "reference",
            };
        return named.Find(entry => entry.SeenBy is null) is { } unseen
            ? Accept<ICashFloatEvent>(new CashFloatEvents.DepositConfirmed(meta, unseen.Key))
            : AlreadyDone<ICashFloatEvent>();
    }

    /// <summary>What is left to deposit, hand over or lose. What is proposed to leave cannot leave twice.</summary>
    internal Money HeldOf(Money collected) => Entries
        .Where(entry => entry is
        {
            Status: CashEntryStatus.Posted or CashEntryStatus.Proposed,
            Facts.Kind: CashEntryKind.Deposit or CashEntryKind.Handover,
        })
        .Select(entry => entry.Facts.Amount)
        .Concat(Differences(CashEntryStatus.Posted))
        .Concat(Differences(CashEntryStatus.Proposed).Where(amount => amount.IsPositive))
        .Where(amount => amount.Currency == collected.Currency)
        .Aggregate(collected, (held, amount) => held - amount);

    private ImmutableArray<Money> Differences(CashEntryStatus status) =>
    [
        .. from entry in Entries
           where entry.Status == status && entry.AgentId is not null && entry.Facts.IsManual()
           select entry.Facts.IsGain() ? -entry.Facts.Amount : entry.Facts.Amount,
    ];

    // No bank gives it a reference, so the cash book finds it by the beginning of its key.
    private static CashFacts ToOffice(CashFloatEvents.CashHandedOver given) => new(CashEntryKind.Handover,
        PaymentRail.Cash, PaymentRail.Cash, given.Amount, given.Key.Split('-')[0].ToUpperInvariant(), given.On);

    private static CashFacts ToBank(CashDeposit slip) =>
        new(CashEntryKind.Deposit, PaymentRail.Cash, PaymentRail.Bank, slip.Amount, slip.Reference, slip.On)
        {
            ToBankAccount = slip.BankAccount,
            Branch = slip.Branch,
        };

    private static CashFacts FromBank(CashDeposit slip) =>
        new(CashEntryKind.Withdrawal, PaymentRail.Bank, PaymentRail.Cash, slip.Amount, slip.Reference, slip.On)
        {
            BankAccount = slip.BankAccount,
        };

    internal static Refusal? FaultOf(Money amount, string reference, DateOnly on, DateOnly today) =>
        reference.Length > ReferenceLengthMax || Reference.Canonical(reference).Length == 0
            ? Refuse(Codes.Validation, $"{TypedText.Quoted(reference)} is not a reference. Give the one "
                + $"on the bank's receipt, such as DEP-2041, with at most {ReferenceLengthMax} characters.")
        : !amount.IsPositive ? Refuse(Codes.Validation, $"{amount} cannot be entered. Give an amount above zero.")
        : ValueDates.Fault(on, today)
            ?? (Calendar.IsBusinessDate(on) ? null : ValueDate.Refused(ValueDate.OutOfRange(on)));

    internal Refusal? IfUsed(string reference) =>
        Entries.Find(known => known.HoldsReference() && Reference.IsSame(known.Facts.Reference, reference)) switch
        {
            null => null,
            { Facts.Kind: CashEntryKind.Deposit } => Refuse(Codes.Duplicate,
                $"The reference {TypedText.Quoted(reference)} belongs to an "
                + $"earlier deposit. Check the bank's receipt."),
            _ => Proof.Used,
        };

    private ImmutableArray<CashDeposit> Slips(CashEntryKind kind) =>
    [
        .. from entry in Entries
           where entry.Status == CashEntryStatus.Posted && entry.Facts.Kind == kind
           select entry.Slip(),
    ];

    private CashEntry EntryOf(string key, EventMeta meta, CashFacts facts) =>
        new(key, facts, CashEntryStatus.Posted, Id.Key == Office.Value ? null : new ActorId(Id.Key), meta.By, meta.At);

    private CashFloat With(CashEntry entry) => this with { Entries = Entries.Add(entry) };

    private CashFloat Changed(string key, Func<CashEntry, CashEntry> change)
    {
        var place = Entries.FindLastIndex(entry => entry.Key == key);
        return this with { Entries = Entries.SetItem(place, change(Entries[place])) };
    }
}
