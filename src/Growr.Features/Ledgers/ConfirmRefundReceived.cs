using Growr.Actors.Tenancy;

namespace Growr.Features.Ledgers;

/// <summary>Confirms what has reached you from a lender of this node.</summary>
/// <param name="IntentId">ID of your intent, or `ledgerId` of your ledger.</param>
/// <param name="Amount">What has reached you. Zero says that nothing has, and so accepts a changed entry.</param>
/// <param name="On">The day on which it reached you.</param>
/// <param name="FundingKey">The lender's entry: a refund, or a payment of yours that came back. Leave it out for money
/// that the lender has not stated.</param>
/// <param name="Tax">Tax that was withheld.</param>
/// <param name="Charges">What banks have taken.</param>
/// <param name="Reference">The reference of the transfer; by default that of the entry.</param>
/// <param name="Replaces">ID of your line that this one corrects.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record ConfirmRefundReceived(
    IntentId IntentId, Money Amount, DateOnly On, FundingKey? FundingKey = null, Money? Tax = null,
    Money? Charges = null, string? Reference = null, string? Replaces = null) : Command<InvestorLedger>
{
    internal StoredNote? Signed { get; init; }

    protected override Task<InvestorLedger> RunAsync(Call call) => call.Get<LocalLedgers>().WriteAsync(
        call, IntentId, Signed, _ => call.Received(FundingKey, Amount, On, (Tax, Charges), Reference, Replaces));
}
