using System.Globalization;
using Growr.Actors.Common;

namespace Growr.Host.Tests.Simulation;

/// <summary>Where money can lie.</summary>
internal enum Purse { Bank, CashBox, AgentsBag, SecondAgentsBag, Paybill, Wallet, Lightning, Bitcoin }

/// <summary>The paper that a movement of money leaves, and from which a clerk enters it.</summary>
internal sealed record Slip(decimal Amount, DateOnly On, string Reference)
{
    /// <summary>True if the clerk enters it for another loan.</summary>
    public bool IsMisplaced { get; init; }
}

/// <summary>What has really happened to the cooperative's money. It knows nothing of the node.</summary>
internal sealed class World
{
    public const string FirstReference = "SLIP000A000B000X";

    private readonly List<(Purse Purse, Slip Slip)> _movements = [];
    private readonly List<(decimal Amount, DateOnly On)> _held = [];

    /// <summary>The tax and the premiums that were passed on.</summary>
    public Dictionary<ChargeKind, decimal> Remitted { get; } = [];

    /// <summary>Days on which nobody can pay.</summary>
    public SortedSet<DateOnly> Holidays { get; } = [];

    public Slip Receive(Purse purse, decimal amount, DateOnly on, string? reference = null) =>
        Move(null, purse, amount, on, reference);

    public Slip Pay(Purse purse, decimal amount, DateOnly on) => Move(purse, null, amount, on);

    public Slip Move(Purse? from, Purse? to, decimal amount, DateOnly on, string? reference = null)
    {
        // Real references differ in more characters than a typing error does.
        var number = $"{_movements.Count:D3}";
        var slip = new Slip(amount, on, reference ?? $"SLIP{number}A{number}B{number}X");
        if (from is { } source)
            _movements.Add((source, slip with { Amount = -amount }));
        if (to is { } target)
            _movements.Add((target, slip));
        return slip;
    }

    /// <summary>The bank takes a transfer back, under the same reference.</summary>
    public void Bounce(Slip slip, DateOnly on) =>
        _movements.Add((Purse.Bank, slip with { Amount = -slip.Amount, On = on }));

    /// <summary>Notes that money in the purses belongs to others, or below zero that it no longer does.</summary>
    public void Hold(decimal amount, DateOnly on) => _held.Add((amount, on));

    public decimal HeldOn(DateOnly day) => _held.Where(change => change.On <= day).Sum(change => change.Amount);

    public bool HasLine(string reference, DateOnly on) =>
        SlipsOf(Purse.Bank).Any(slip => slip.Reference == reference && slip.On == on);

    public decimal In(Purse purse, DateOnly on) => SlipsOf(purse).Where(one => one.On <= on).Sum(one => one.Amount);

    /// <summary>The bank's statement as CSV.</summary>
    public string BankStatement() => StatementOf(SlipsOf(Purse.Bank));

    public static string StatementOf(params IEnumerable<Slip> slips) => string.Join('\n', slips.OrderBy(one => one.On)
        .Select(one => string.Create(CultureInfo.InvariantCulture, $"{one.On:O},{one.Amount:F2},{one.Reference}"))
        .Prepend("Date,Amount,Reference"));

    public IEnumerable<Slip> SlipsOf(Purse purse) =>
        _movements.Where(one => one.Purse == purse).Select(one => one.Slip);
}
