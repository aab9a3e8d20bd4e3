using Growr.Actors.Tenancy;

namespace Growr.Features.Ledgers;

/// <summary>Notes that you have sent money to a lender of this node, which is asked to book it.</summary>
/// <param name="IntentId">ID of your intent, or `ledgerId` of your ledger.</param>
/// <param name="Amount">What you have sent. Zero, with `replaces`, takes a line back.</param>
/// <param name="On">The day on which it left you.</param>
/// <param name="Reference">The reference of the transfer.</param>
/// <param name="Replaces">ID of your line that this one corrects.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record NotePayment(
    IntentId IntentId, Money Amount, DateOnly On, string Reference, string? Replaces = null) : Command<InvestorLedger>
{
    internal StoredNote? Signed { get; init; }

    protected override Task<InvestorLedger> RunAsync(Call call) => call.Get<LocalLedgers>().WriteAsync(
        call, IntentId, Signed, _ => call.Paid(Amount, On, Reference, Replaces));
}
