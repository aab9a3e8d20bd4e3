using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails;

/// <summary>What became of money that a provider has reported; null if it has reported none with this ID.</summary>
/// <param name="Provider">Name of the provider, such as MPESA.</param>
/// <param name="Proof">The provider's ID of the payment, such as QK12ABC3DE.</param>
[Named("arrival"), Needs(Act.MoveLoans)]
internal sealed record FindArrival(string Provider, string Proof) : Query<ArrivedMoney?>
{
    protected override Task<ArrivedMoney?> RunAsync(Call call) =>
        call.FindArrivalAsync(Arrival.IdOf(
            call.OwnTenant,
            call.Get<Wallets>().Asked(Provider)?.Name ?? RailAccess.KindOf(Provider, call.Get<Wallets>()).Name,
            Input.Words(Proof)));
}
