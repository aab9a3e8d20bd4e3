using Growr.Actors.Common;

namespace Growr.Actors.Payments;

/// <summary>What floats of cash say, by their names on the wire and in the journal.</summary>
public static class CashFloatWire
{
    public static IEnumerable<WireType> Types =>
    [
        new("floats.deposit", typeof(CashFloatCommands.DepositCash)),
        new("floats.deposited", typeof(CashFloatEvents.CashDeposited)),
        new("floats.withdraw", typeof(CashFloatCommands.WithdrawCash)),
        new("floats.withdrawn", typeof(CashFloatEvents.CashWithdrawn)),
        new("floats.hand-over", typeof(CashFloatCommands.HandOverCash)),
        new("floats.handed-over", typeof(CashFloatEvents.CashHandedOver)),
        new("floats.confirm-deposit", typeof(CashFloatCommands.ConfirmDeposit)),
        new("floats.deposit-confirmed", typeof(CashFloatEvents.DepositConfirmed)),
        new("floats.propose-entry", typeof(CashFloatCommands.ProposeEntry)),
        new("floats.entry-proposed", typeof(CashFloatEvents.EntryProposed)),
        new("floats.propose-reversal", typeof(CashFloatCommands.ProposeReversal)),
        new("floats.reversal-proposed", typeof(CashFloatEvents.ReversalProposed)),
        new("floats.decide", typeof(CashFloatCommands.DecideProposal)),
        new("floats.decided", typeof(CashFloatEvents.ProposalDecided)),
        new("floats.use-held", typeof(CashFloatCommands.UseHeld)),
        new("floats.restore-held", typeof(CashFloatCommands.RestoreHeld)),
        new("floats.get-book", typeof(CashFloatQueries.GetCashBook)),
        new("floats.book", typeof(CashBookView)),
        new("floats.get", typeof(CashFloatQueries.GetCashFloat)),
        new("floats.view", typeof(CashFloatView)),
    ];
}
