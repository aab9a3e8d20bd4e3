using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Payments;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Rails.ArrivalEvents;

namespace Growr.Actors.Rails;

/// <summary>
/// How an arrival books its repayment, and how it clears one away: look whether it counts, reverse it if it must not,
/// then free its proof.
/// </summary>
internal static class ArrivalProcess
{
    /// <summary>Stored reversals are recognized by this reason, so it must not change.</summary>
    public const string TakenBack = "The provider has taken the money back.";

    public static ProcessStep? Next(Arrival arrival)
    {
        if (arrival.LastBooking is { Capital: { } capital } booking)
            return CapitalProcess.Next(arrival, booking, capital);
        var (tenant, node, rail) = (arrival.Id.Tenant, ActorId.System, arrival.Facts?.Rail ?? PaymentRail.MobileMoney);
        var payment = new EntityId(tenant, EntityKinds.Payments, arrival.Payment.Value);
        return arrival switch
        {
            { Status: ArrivalStatus.Booking, Use: { } use, Facts: { } facts } => new("book it",
                new PaymentCommands.AddRepayment(
                    payment, new("book"), node, use.LoanKey, use.ProjectKey, rail,
                    arrival.LastBooking?.Value.Amount ?? facts.Amount, use.On, facts.Proof)
                {
                    ValueDate = use.ValueDate,
                    Token = arrival.Token,
                    Guarantee = use.Guarantee,
                }),
            { CleanUp: ArrivalCleanUp.Look } =>
                new($"look at repayment {arrival.Round}", new PaymentQueries.GetPayment(payment)),
            { CleanUp: ArrivalCleanUp.Reverse } => new("reverse its repayment", new PaymentCommands.ReversePayment(
                payment, new($"reverse:{arrival.Version}"), node, null, TakenBack)),
            { CleanUp: ArrivalCleanUp.Release } => new("free its proof", new ProofCommands.ReleaseProof(
                ProofIds.Of(tenant, $"{rail}", arrival.Facts!.Proof), new($"{arrival.Payment}:free"), node,
                $"{payment}")),
            _ => null,
        };
    }

    public static Decision<IArrivalEvent> Settle(Arrival arrival, object reply, EventMeta meta)
    {
        var entry = CapitalProcess.StatusIn(reply, arrival);
        var stands = entry is FundingRowStatus.Confirmed or FundingRowStatus.Unmatched
            || reply is PaymentView { Status: PaymentStatus.Confirmed };
        if (reply is Replies.Refused { Refusal.Retryable: true } or Replies.NotUnderstood
            or PaymentView { Stage: not PaymentStage.Idle } || entry == FundingRowStatus.Detected)
            return AskAgain<IArrivalEvent>();
        return Accept<IArrivalEvent>((arrival.CleanUp, reply) switch
        {
            (ArrivalCleanUp.None, Replies.Refused no) => new ArrivalUnmatched(meta,
                no.Refusal.Code == Codes.Duplicate ? ArrivalDoubt.ReferenceUsed : ArrivalDoubt.RefusedByLoan,
                arrival.LoanKey),
            (ArrivalCleanUp.None, _) => new ArrivalBooked(meta, null),
            // A payment that has forgotten its command after a month refuses it, and counts all the same.
            (ArrivalCleanUp.Look, _) when stands =>
                arrival.Status is ArrivalStatus.TakenBack or ArrivalStatus.Confirming or ArrivalStatus.Gone
                    ? new ArrivalCleaned(meta, ArrivalCleanUp.Reverse)
                    : new ArrivalBooked(meta, null),
            (ArrivalCleanUp.Reverse, Replies.Refused) => new ArrivalBooked(meta, ArrivalDoubt.StillCounted),
            (ArrivalCleanUp.Release, _) => new ArrivalCleaned(meta, ArrivalCleanUp.None),
            _ => new ArrivalCleaned(meta, ArrivalCleanUp.Release),
        });
    }
}
