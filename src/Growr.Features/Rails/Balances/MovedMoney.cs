using Growr.Actors.Rails;

namespace Growr.Features.Rails.Balances;

/// <summary>How one arrival or payout has changed the balance with a provider of mobile money.</summary>
/// <param name="Provider">Its name.</param>
/// <param name="Moved">In minor units; below zero for money that has left.</param>
/// <param name="UnderWay">Its amount instead, while it may or may not have moved.</param>
internal sealed record MovedMoney(string Provider, long Moved = 0, long UnderWay = 0)
{
    /// <param name="arrival">As it is now.</param>
    /// <param name="before">Its last <see cref="Moved"/>. Admins dismiss both forged reports and real money.</param>
    public static MovedMoney Of(ArrivalView arrival, long before) => arrival switch
    {
        { Status: ArrivalStatus.TakenBack } or { Doubt: ArrivalDoubt.StillCounted } => new(arrival.Facts.Provider),
        { Status: ArrivalStatus.Dismissed } => new(arrival.Facts.Provider, before),
        { Status: ArrivalStatus.Unchecked or ArrivalStatus.Returning } or { Doubt: ArrivalDoubt.NotConfirmed } =>
            new(arrival.Facts.Provider, UnderWay: arrival.Facts.Amount.MinorUnits),
        _ => new(arrival.Facts.Provider, arrival.Facts.Amount.MinorUnits),
    };

    // A failed payout has a proof if it was paid after all.
    public static MovedMoney Of(PayoutView payout) => payout switch
    {
        { Status: PayoutStatus.Failed, Proof: null } => new(payout.Order.Provider),
        { Status: PayoutStatus.Paid or PayoutStatus.Failed } =>
            new(payout.Order.Provider, -payout.Order.Amount.MinorUnits),
        _ => new(payout.Order.Provider, UnderWay: payout.Order.Amount.MinorUnits),
    };
}
