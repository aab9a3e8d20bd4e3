using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Features.Payments;

namespace Growr.Host.Tests.Simulation;

/// <summary>Money that belongs to no loan and no project, which two admins enter.</summary>
internal static class BankMoves
{
    [Move(2)]
    public static Task ChargeAsync(Play play)
    {
        var slip = play.World.Pay(Purse.Bank, play.Dice.Next(20, 400), play.Today);
        play.Tell($"The bank charges {slip.Amount:N2}.");
        return EnterAsync(play, slip, CashEntryKind.Charge, PaymentRail.Bank);
    }

    [Move]
    public static Task PayInterestAsync(Play play)
    {
        var slip = play.World.Receive(Purse.Bank, play.Dice.Next(20, 400), play.Today);
        play.Tell($"The bank pays {slip.Amount:N2} of interest.");
        return EnterAsync(play, slip, CashEntryKind.Income, PaymentRail.Bank);
    }

    [Move]
    public static Task FillPaybillAsync(Play play)
    {
        var slip = play.World.Move(Purse.Bank, Purse.Paybill, play.Dice.Hundreds(10, 90), play.Today);
        play.Tell($"The office moves {slip.Amount:N2} from the bank to the paybill.");
        return EnterAsync(play, slip, CashEntryKind.Transfer, PaymentRail.Bank, PaymentRail.MobileMoney);
    }

    public static Task EnterAsync(
        Play play, Slip slip, CashEntryKind kind, PaymentRail account, PaymentRail? to = null) =>
        play.EnterAsync(slip, async (office, typed) =>
        {
            var entry = await office.DoAsync(
                new ProposeManualEntry(kind, account, typed.Amount.Kes(), typed.Reference, typed.On, to));
            return (await office.DoAsync(new ConfirmCashEntry(entry.Proposal!.Id), office.Second)).Key;
        }, ReverseAsync);

    public static async Task ReverseAsync(Office office, string key)
    {
        var entry = await office.DoAsync(new ReverseCashEntry(key, "Mistyped", EnteredWrongly: true));
        await office.DoAsync(new ConfirmCashEntry(entry.Proposal!.Id), office.Second);
    }
}
