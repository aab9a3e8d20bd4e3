using Growr.Actors.Tenancy;

namespace Growr.Features.Ledgers;

/// <summary>Disputes an entry of a lender of this node, until it is reverted or you confirm it.</summary>
/// <param name="IntentId">ID of your intent, or `ledgerId` of your ledger.</param>
/// <param name="FundingKey">The lender's entry.</param>
/// <param name="Reason">What is wrong, up to 500 characters. The lender reads it.</param>
/// <param name="Replaces">ID of your line that this one corrects.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record DisputeEntry(
    IntentId IntentId, FundingKey FundingKey, string Reason, string? Replaces = null) : Command<InvestorLedger>
{
    internal StoredNote? Signed { get; init; }

    protected override Task<InvestorLedger> RunAsync(Call call) => call.Get<LocalLedgers>().WriteAsync(
        call, IntentId, Signed, facts => call.Disputed(facts.Currency, facts.Today, FundingKey, Reason, Replaces));
}
