using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Payments;

[JsonSerializable(typeof(CashFloatCommands.DepositCash))]
[JsonSerializable(typeof(CashFloatEvents.CashDeposited))]
[JsonSerializable(typeof(CashFloatCommands.WithdrawCash))]
[JsonSerializable(typeof(CashFloatEvents.CashWithdrawn))]
[JsonSerializable(typeof(CashFloatQueries.GetCashFloat))]
[JsonSerializable(typeof(CashFloatView))]
internal sealed partial class CashFloatJson : JsonSerializerContext;

/// <summary>What floats of cash say, by their names on the wire and in the journal.</summary>
public static class CashFloatWire
{
    private static readonly CashFloatJson Json = new(WireTypes.JsonOptions());

    public static IEnumerable<WireType> Types =>
    [
        new("floats.deposit", typeof(CashFloatCommands.DepositCash), Json),
        new("floats.deposited", typeof(CashFloatEvents.CashDeposited), Json),
        new("floats.withdraw", typeof(CashFloatCommands.WithdrawCash), Json),
        new("floats.withdrawn", typeof(CashFloatEvents.CashWithdrawn), Json),
        new("floats.get", typeof(CashFloatQueries.GetCashFloat), Json),
        new("floats.view", typeof(CashFloatView), Json),
    ];
}
