using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Loans;

namespace Growr.Host.Tests.Simulation;

/// <summary>Tax and insurance are passed on.</summary>
internal static class ChargeMoves
{
    public static readonly ImmutableArray<LoanCharge> Usual =
        [ChargeTests.Tax, ChargeTests.Premium, new() { Kind = ChargeKind.Tax, Fixed = 30m.Kes() }];

    [Move(2)]
    public static async Task RemitAsync(Play play)
    {
        var kind = play.Dice.Pick(ChargeKind.Tax, ChargeKind.Insurance);
        var owed = (await play.Careful.AskAsync(new ListChargesOwed())).FirstOrDefault(sum => sum.Kind == kind);
        if (owed is not { Amount.IsPositive: true })
            return;
        var slip = play.World.Pay(Purse.Bank, owed.Amount.Units(), play.Today);
        play.World.Remitted[kind] = play.World.Remitted.GetValueOrDefault(kind) + slip.Amount;
        play.Tell($"The office passes on {slip.Amount:N2} for {kind}.");
        await BankMoves.EnterAsync(
            play, slip, kind == ChargeKind.Tax ? CashEntryKind.LoanTaxPayment : CashEntryKind.PremiumPayment,
            PaymentRail.Bank);
    }
}
