using Growr.Actors.Lending;
using Growr.Features.Core.Wording;
using Growr.Features.Loans;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>Proposed changes to loans.</summary>
internal sealed class LoanRequests : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Add(new InboxSource(FindAsync, WorkKind.Loans));

    private static async Task FindAsync(InboxItems inbox)
    {
        var (visit, T) = (inbox.Visit, inbox.Visit.Words);
        foreach (var key in inbox.Figures.SelectMany(one => one.ProposedChanges))
            if (await inbox.RowAsync(key) is { Loan.Proposal: { } proposal } row)
                await inbox.AddAsync(proposal.By,
                    T["A change to the loan of {0} is proposed", row.Borrower], $"office/loans/{key}",
                    () => ChangeAsync(visit, T, row.Loan, proposal));
    }

    private static async Task<InboxDetails> ChangeAsync(Visit visit, Words T, LoanView loan, LoanProposal proposal)
    {
        var (left, none) = (loan.OutstandingAmount, Money.Zero(loan.ContractAmount.Currency));
        var after = proposal.Terms is null || visit.Caller.IsSuspended ? null
            : await visit.AskAsync(new PreviewReschedule(loan.Key, proposal.Duration, proposal.Terms,
                proposal.DueDates?.FirstOn, proposal.DueDates?.DayOfMonth));
        AmountChange[] changes = proposal switch
        {
            { Terms: not null } =>
            [
                new(T["Left to repay"], left, after?.OutstandingAmount),
                new(T["Next payment"], loan.NextDue?.Amount, after?.NextDue?.Amount),
            ],
            { Correction: null } => [new(T["Written off"], none, loan.OutstandingPrincipal)],
            { Correction.Kind: CorrectionKind.UndoWriteOff } => [new(T["Written off"], loan.WrittenOffPrincipal, none)],
            { Correction.Kind: CorrectionKind.TakeBackImport } => [new(T["Left to repay"], left, none)],
            { Correction.Amount: { } waived } => [AmountChange.Less(T["Left to repay"], left, waived)],
            _ => [],
        };
        string[] said =
            [.. await GuaranteeWords.OfProposalAsync(visit, loan, proposal), ProposalWords.Of(T, loan, proposal)];
        return new(string.Join(' ', said), await visit.ReasonAsync(proposal.Reason), changes);
    }
}
