using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Host.Tests.Features.Loans;

namespace Growr.Host.Tests.Simulation;

/// <summary>Loans get other prices, and their tax and insurance are passed on.</summary>
internal static class ChargeMoves
{
    public static readonly ImmutableArray<LoanCharge> Usual =
        [ChargeTests.Tax, ChargeTests.Premium, new() { Kind = ChargeKind.Tax, Fixed = 30m.Kes() }];

    [Move]
    public static async Task ChangeTermsAsync(Play play)
    {
        var earlier = (await play.Careful.AskAsync(new GetProject(play.Careful.Project)))!.Offer.LoanTerms;
        var terms = earlier with
        {
            InterestRate = RateE4.FromPercent(play.Dice.Pick(12, 24, 36)),
            DisbursementFeeRate = RateE4.FromPercent(earlier.DisbursementFeeRate.IsZero ? 2 : 0),
            Charges = play.Dice.Pick<ImmutableArray<LoanCharge>>(Usual, [ChargeTests.Premium], []),
        };
        play.Tell($"From now on the office lends {OfficeMoves.InWords(terms)}.");
        await play.BothAsync(
            office => office.DecideInInboxAsync(new ChangeProjectTerms(office.Project, new() { LoanTerms = terms })));
    }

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
