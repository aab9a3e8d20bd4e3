using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Payments;

namespace Growr.Features.Rails;

/// <summary>
/// Keeps an arrival in step with the parts that people have entered under its reference, before or after it came.
/// </summary>
internal sealed class DividedArrivals(GrowrNode node, RailReports reports, UndividedTransfers undivided)
{
    /// <summary>The arrivals that may have gained or lost a part by an event.</summary>
    public static IEnumerable<EntityId> OfPart(StoredEvent stored, IEnumerable<string> providers)
    {
        var facts = (stored.Event as PaymentEvents.PaymentConfirmed)?.Facts
            ?? (stored.Event as PaymentEvents.PaymentReversed)?.Facts;
        return facts is { TransferTotal: not null, Proof: { } proof }
            ? providers.Select(provider => Arrival.IdOf(stored.Entity.Tenant, provider, proof))
            : [];
    }

    /// <summary>The parts of money that is gone are reversed.</summary>
    public async Task FollowAsync(EntityId id, ArrivalView arrival, bool isGone)
    {
        if (!arrival.TakesParts() && !isGone)
            return;
        var facts = arrival.Facts;
        var proof = ProofIds.Of(id.Tenant, $"{facts.Rail ?? PaymentRail.MobileMoney}", facts.Proof);
        Money? sum = null;
        if (await node.ProofHolders.TransferAsync(proof) is { IsIncoming: true } transfer
            && (facts.Token is null ? facts.Amount : transfer.Total) is var total
            && transfer.Total.Currency == total.Currency)
        {
            if (!transfer.IsReported)
                await undivided.ChangeAsync(
                    proof, () => SendAsync((command, by) => new ProofCommands.SetTotal(proof, command, by, total)));
            foreach (var part in transfer.Parts)
                if (await FollowPartAsync(proof, part.PaymentKey, isGone))
                    sum = sum + part.Amount ?? part.Amount;
            // The rest may have been held before the provider reported the transfer.
            if ((await undivided.WithHeldAsync(id.Tenant, transfer)).Held is { } held)
                sum = sum + held ?? held;
            // A wallet's arrival counts in satoshis or dollars, and its parts in the currency of their loans.
            if (sum is { } posted)
                sum = (facts.Amount.Exact() * posted.Exact() / total.Exact())
                    .RoundTo(facts.Amount.Currency, RoundingMode.Down);
        }
        if (sum != arrival.Divided)
            await SendAsync((command, by) => new ArrivalCommands.NoteParts(id, command, by, sum));
    }

    /// <returns>Whether the part still counts.</returns>
    private async Task<bool> FollowPartAsync(EntityId proof, PaymentKey key, bool isTakenBack)
    {
        var payment = PaymentGateway.IdOf(proof.Tenant, key);
        switch ((await node.Payments.Find(proof.Tenant, key))!.Status)
        {
            case PaymentStatus.Confirmed when isTakenBack:
                await SendAsync((command, by) =>
                    new PaymentCommands.ReversePayment(payment, command, by, null, Arrival.TakenBackReason));
                return false;
            // The provider still has the money, whatever the admins have given as the cause.
            case PaymentStatus.Reversed or PaymentStatus.Failed:
                await SendAsync((command, by) => new ProofCommands.ReleaseProof(proof, command, by, $"{payment}"));
                return false;
            case var status:
                return status == PaymentStatus.Confirmed;
        }
    }

    private async Task<CommandReply> SendAsync(Func<CommandId, ActorId, IEntityCommand> make) =>
        (await reports.SendAsync(make)).OrThrow();
}
