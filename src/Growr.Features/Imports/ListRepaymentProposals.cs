using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Imports;

/// <summary>The lists of repayments that wait for a second admin under STRICT. Each waits for 14 days.</summary>
[Named("repaymentListProposals"), Needs(Act.MoveLoans)]
internal sealed record ListRepaymentProposals : ListQuery<Page<ProposedRepaymentList>>
{
    protected override async Task<Page<ProposedRepaymentList>> RunAsync(Call call)
    {
        var open = await call.Get<Proposals>()
            .ListAsync<SentRepaymentList>(call.OwnTenant, RepaymentListProposal.KindName);
        var lists = open.ConvertAll(one => new ProposedRepaymentList(
            one.Change.Proof, one.Change.On, one.Change.Total, one.Change.DueBy, one.By,
            one.Change.BankAccount ?? OfficeLists.FirstBankAccount));
        return this.PageOf(lists, "list/", list => $"{list.ValueDate:O}/{list.Proof}");
    }
}

/// <summary>A list of repayments that is posted once a second admin sends it too, with these fields.</summary>
/// <param name="Proof">Reference of the transfer.</param>
/// <param name="ValueDate">The day on which the money came.</param>
/// <param name="TransferTotal">The amount of the whole transfer.</param>
/// <param name="DueBy">Instalments until this day count as due.</param>
/// <param name="ProposedBy">ID of the admin who sent it.</param>
/// <param name="BankAccount">Number of the bank account that the money has reached.</param>
internal sealed record ProposedRepaymentList(
    string Proof, DateOnly ValueDate, Money TransferTotal, DateOnly DueBy, ActorId ProposedBy, int BankAccount);
