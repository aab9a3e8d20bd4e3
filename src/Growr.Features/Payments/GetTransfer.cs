using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>A transfer that was entered with `transferTotal`, and its parts; null if it has none.</summary>
/// <param name="Rail">How the money was sent.</param>
/// <param name="Proof">Reference of the transfer.</param>
/// <param name="ValueDate">The day of the transfer, if several have this reference; by default the latest.</param>
[Named("transfer"), Needs(Act.MoveLoans)]
internal sealed record GetTransfer(PaymentRail Rail, string Proof, DateOnly? ValueDate = null) : Query<JointTransfer?>
{
    protected override Task<JointTransfer?> RunAsync(Call call) =>
        call.Get<UndividedTransfers>().FindAsync(ProofIds.Of(call.OwnTenant, $"{Rail}", Proof), ValueDate);
}
