using Growr.Actors.Funding;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Funding;

/// <summary>Approves an entry that `fund`, `refund` or `revertFunding` has answered with PROPOSED.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="FundingKey">The entry: `key` of its row in `proposedFunding`.</param>
[Needs(Act.HandleFunding), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record ConfirmFunding(ProjectKey ProjectKey, FundingKey FundingKey) : ApprovingCommand<FundingRowView>
{
    protected override async Task<FundingRowView> RunAsync(Call call)
    {
        var account = await call.AccountAsync(ProjectKey);
        if (account.Proposed?.FirstOrDefault(one => one.Row.Key == FundingKey) is not { Row: var row } proposal)
            throw new RefusedError(ProposedEntries.NothingWaits);
        if (account.Find(FundingKey)!.Status == FundingRowStatus.Proposed)
            await call.Get<Approvals>().RequireAsync(
                call, proposal.Rule(), FirstAct.At(proposal.ProposedBy, proposal.ProposedAt));
        if (row.Reverts is { } entry && call.Opened(proposal).Note is var note)
            return await new RevertFunding(ProjectKey, entry, note.Reason!, note.EnteredWrongly)
                .PostAsync(call, FundingKey);
        return await (row.PaymentType == FundingDirection.Incoming
            ? new Fund(ProjectKey, Incoming(row, proposal.Note)).PostAsync(call, FundingKey)
            : new Refund(ProjectKey, Outgoing(row)).PostAsync(call, FundingKey));
    }

    private static IncomingFunding Incoming(FundingRow row, EntryNote note) => new()
    {
        SourceId = row.FundingId,
        Amount = row.Amount,
        Kind = row.Kind,
        InvestorRef = row.InvestorRef,
        IntentId = row.IntentId,
        Proof = row.Proof!,
        ValueDate = row.ValueDate,
        BankAccount = row.BankAccount,
        IsSeparate = note.IsSeparate,
    };

    private static OutgoingFunding Outgoing(FundingRow row) => new()
    {
        SourceId = row.FundingId!,
        Amount = row.Amount,
        Kind = row.Kind,
        IntentId = row.IntentId,
        Proof = row.Proof,
        ValueDate = row.ValueDate,
        BankAccount = row.BankAccount,
        WithheldTax = row.WithheldTax,
        OfImportedLoans = row.OfImportedLoans,
    };
}
