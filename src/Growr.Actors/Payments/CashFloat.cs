using System.Collections.Immutable;
using System.Diagnostics;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;

namespace Growr.Actors.Payments;

/// <summary>
/// What one person has brought to the bank of the cash taken from borrowers. What was taken the payments know; nobody deposits more than that. Rebuilt from its events.
/// </summary>
public sealed record CashFloat(EntityId Id, ImmutableArray<CashDeposit> Deposits) : IAggregate<CashFloat, ICashFloatCommand, ICashFloatEvent>
{
    public const int ReferenceLengthMax = 140;

    /// <summary>In place of a person, for the organization's own cash, which it draws from the bank for payouts.
    /// </summary>
    public static readonly ActorId Office = new("office");

    public ImmutableArray<CashDeposit> Withdrawals { get; init; } = [];

    public static EntityId IdOf(TenantId tenant, ActorId person) => EntityId.Of(tenant, EntityKinds.Floats, person.Value);

    public static CashFloat Empty(EntityId id) => new(id, []);

    public Decision<ICashFloatEvent> Decide(ICashFloatCommand command, EventMeta meta) => command switch
    {
        CashFloatCommands.DepositCash deposit => Deposit(deposit, meta),
        CashFloatCommands.WithdrawCash withdrawal => Withdraw(withdrawal, meta),
        _ => throw new UnreachableException(command.GetType().Name),
    };

    public CashFloat Apply(ICashFloatEvent @event) => @event switch
    {
        CashFloatEvents.CashDeposited deposited => this with { Deposits = Deposits.Add(deposited.Deposit) },
        CashFloatEvents.CashWithdrawn drawn => this with { Withdrawals = Withdrawals.Add(drawn.Withdrawal) },
        _ => throw new UnreachableException(@event.GetType().Name),
    };

    public IWire Answer(IEntityQuery query) => query switch
    {
        CashFloatQueries.GetCashFloat when Deposits.IsEmpty && Withdrawals.IsEmpty => new Replies.Absent(Id),
        CashFloatQueries.GetCashFloat => new CashFloatView(Deposits, Deposits.Length + Withdrawals.Length)
        {
            Withdrawals = Withdrawals.IsEmpty ? null : Withdrawals,
        },
        _ => new Replies.NotUnderstood(Id, query.GetType().Name),
    };

    /// <summary>What was brought to the bank in a currency.</summary>
    public static Money Sum(IEnumerable<CashDeposit> deposits, Currency currency) =>
        deposits.Where(one => one.Amount.Currency == currency).Aggregate(Money.Zero(currency), (sum, one) => sum + one.Amount);

    private Decision<ICashFloatEvent> Deposit(CashFloatCommands.DepositCash wanted, EventMeta meta)
    {
        var deposit = new CashDeposit(wanted.DepositKey, wanted.Amount, wanted.Reference.Trim(), wanted.On);
        if (Deposits.FirstOrDefault(known => known.Key == deposit.Key) is { } known)
            return known == deposit
                ? AlreadyDone<ICashFloatEvent>()
                : Refuse(Codes.Conflict, $"Deposit {deposit.Key} was entered with another amount, reference or day. "
                    + $"Enter a new one.");
        if (FaultOf(deposit.Reference) is { } fault)
            return fault;
        if (!deposit.Amount.IsPositive)
            return Refuse(Codes.Validation, $"{deposit.Amount} cannot be deposited. Give an amount above zero.");
        var held = wanted.Collected - Sum(Deposits, deposit.Amount.Currency);
        return deposit.Amount > held
            ? Refuse(Codes.Validation, $"{deposit.Amount} is more than the cash that is still to be deposited. Give "
                + $"at most {held}.")
            : Accept<ICashFloatEvent>(new CashFloatEvents.CashDeposited(meta, deposit));
    }

    private Decision<ICashFloatEvent> Withdraw(CashFloatCommands.WithdrawCash wanted, EventMeta meta)
    {
        var slip = new CashDeposit(wanted.Key, wanted.Amount, wanted.Reference.Trim(), wanted.ValueDate ?? wanted.On);
        if ((FaultOf(slip.Reference) ?? ValueDates.Fault(slip.On, wanted.On)) is { } fault)
            return fault;
        if (!Calendar.IsBusinessDate(slip.On))
            return ValueDate.Refused(ValueDate.OutOfRange(slip.On));
        return slip.Amount.IsPositive
            ? Accept<ICashFloatEvent>(new CashFloatEvents.CashWithdrawn(meta, slip))
            : Refuse(Codes.Validation, $"{slip.Amount} cannot be entered. Give an amount above zero.");
    }

    private Refusal? FaultOf(string reference) =>
        reference.Length > ReferenceLengthMax || Reference.Canonical(reference).Length == 0
            ? Refuse(Codes.Validation, $"{TypedText.Quoted(reference)} is not a reference. Give the one "
                + $"on the bank's receipt, such as DEP-2041, with at most {ReferenceLengthMax} characters.")
        : Deposits.Any(known => Reference.IsSame(known.Reference, reference))
            ? Refuse(Codes.Duplicate, $"The reference {TypedText.Quoted(reference)} belongs to an "
                + $"earlier deposit. Check the bank's receipt.")
        : Withdrawals.Any(known => Reference.IsSame(known.Reference, reference)) ? Proof.Used
        : null;
}
