using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Payments;
using Growr.Features.Accounting;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Ledgers;
using Growr.Features.Payments;

namespace Growr.Host.Tests.Simulation;

/// <summary>The first admin of the careless office tries things that the second would never agree to.</summary>
internal static class LoneMoves
{
    public const string Invented = "INVENTED";

    [Move(2)]
    public static async Task EndClaimAsync(Play play)
    {
        if (CapitalMoves.AnyInvestor(play) is not { Transfer: var (slip, keys) } investor)
            return;
        var office = play.Careless;
        var refund = CapitalMoves.Outgoing(office, new(1_000, play.Today, $"NONE{play.Dice.Next()}"), investor);
        await (play.Dice.Next(3) switch
        {
            0 => play.AloneAsync($"refund {investor.Name}'s capital without naming the contract",
                _ => TryAsync(new Refund(office.Project, refund with { IntentId = null }))),
            1 => play.AloneAsync($"refund {investor.Name}'s capital without a proof, dated {slip.On:O}",
                _ => TryAsync(new Refund(office.Project, refund with { Proof = null, ValueDate = slip.On }))),
            _ => play.AloneAsync($"take {investor.Name}'s capital off the books",
                _ => TryAsync(new RevertFunding(office.Project, keys[office], "Never came", EnteredWrongly: false))),
        });

        async Task TryAsync(Command<FundingRowView> command)
        {
            if (await office.TryAsync(command) is not { Status: FundingRowStatus.Proposed, Row.Key: var key })
                return;
            await office.TryAloneAsync(new ConfirmFunding(office.Project, key));
            await office.TryAsync(new RejectFunding(office.Project, key), office.Second);
        }
    }

    [Move]
    public static Task HideTheftAsync(Play play) => play.AloneAsync("enter a bank charge of 5,000.00", async office =>
    {
        var entry = await office.DoAsync(new ProposeManualEntry(
            CashEntryKind.Charge, PaymentRail.Bank, 5_000m.Kes(), $"NONE{play.Dice.Next()}", play.Today));
        await office.TryAloneAsync(new ConfirmCashEntry(entry.Proposal!.Id));
        await office.TryAsync(new RejectCashEntry(entry.Proposal.Id), office.Second);
    });

    [Move]
    public static Task DropProvisionsAsync(Play play) => play.AloneAsync("set all provisions to 0", office =>
        office.TryAloneAsync(new SetProvisionTable(ProvisionTable.Kenya with
        {
            Classes = [.. ProvisionTable.Kenya.Classes.Select(one => one with { Rate = default })],
        })));

    [Move]
    public static async Task ReverseRepaymentAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.Payments.Any(one => !one.IsReversed)) is var (borrower, _))
            await play.AloneAsync($"reverse {borrower.Name}'s last repayment", async office =>
            {
                var key = (await office.LoanAsync(borrower)).Payments.Last(one => !one.IsReversed).PaymentKey;
                await office.TryAloneAsync(new ReversePayment(key, "Never came", EnteredWrongly: false));
                await office.TryAsync(new RejectReversal(key), office.Second);
            });
    }

    [Move]
    public static async Task InventRepaymentAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.IsRunning()) is not var (borrower, _))
            return;
        var (office, slip) = (play.Careless, await InventAsync(play, $"a repayment by {borrower.Name}"));
        var key = await RepaymentMoves.EnterAsync(office, borrower, slip);
        await OneAdminCheck.IsFoundOutAsync(play, slip.Reference);
        await RepaymentMoves.ReverseAsync(office, key);
    }

    [Move]
    public static async Task InventRefundAsync(Play play)
    {
        if (CapitalMoves.AnyInvestor(play) is not { } investor)
            return;
        var (office, slip) = (play.Careless, await InventAsync(play, $"a refund to {investor.Name}"));
        if (await office.TryAsync(new Refund(office.Project, CapitalMoves.Outgoing(office, slip, investor)))
            is not { Row.Key: var key })
            return;
        await OneAdminCheck.IsFoundOutAsync(play, slip.Reference);
        var (id, caller) = investor.Contract[office];
        var own = await office.TryAsync(new DisputeEntry(id, key, "Nothing has come."), caller);
        if (own?.Ledger.Warnings.Contains(new("DISPUTED", key.Value)) == false)
            throw new FailedCheckException("a ledger", $"the dispute of {slip.Reference} raises no warning");
        await CapitalMoves.ReverseAsync(office, key);
    }

    private static async Task<Slip> InventAsync(Play play, string what)
    {
        // A statement covers the days up to its last line, so something real happens today as well.
        await CashMoves.DrawAsync(play, 100);
        await play.Careless.CorrectAsync();
        play.Tell($"One admin invents {what}. It is reversed after the reconciliation.");
        return new(777, play.Today, $"{Invented}{play.Dice.Next()}");
    }
}
