using Growr.Actors.Lending;
using Growr.Features.Loans;

namespace Growr.Features.Sheets;

/// <summary>
/// Keeps a member's guarantees within her pledge. A repaid loan frees its part at once, because groups begin their next
/// cycle at once. A reversal could revive that part, so it is released when another loan needs its room.
/// </summary>
internal sealed class PledgeRoom(GrowrNode node, Pledges pledges, Guarantors guarantors) : IGuaranteeRoom
{
    /// <summary>What is left of a pledge, for a top-up without the loan that it settles. A guarantee for which she was
    /// asked to pay never gives its amount back.</summary>
    public static async Task<Money> FreeOfAsync(
        GrowrNode node, SignedPledge pledge, IEnumerable<GivenGuarantee> all, LoanView? next = null)
    {
        var free = pledge.Total;
        foreach (var given in all)
        {
            var (loan, taken) = given;
            if (!taken.IsPledged || loan.ContractAmount.Currency != free.Currency
                || (loan.Key == next?.Settles?.LoanKey && IsUntouched(taken, GuaranteeStatus.Running)))
                continue;
            if (given.IsBinding || (taken.WasDemanded && loan.StartDate >= pledge.SignedOn)
                || await IsHeldAsync(node, given))
                free -= Money.Min(
                    free, taken.Status == GuaranteeStatus.Signed ? taken.Figures.Exposure : taken.Figures.Amount);
        }
        return free;
    }

    // A pledge that she has ended since leaves its guarantees as they are.
    public async Task<bool> FitsAsync(ActorId guarantor, GivenGuarantee given) =>
        !given.Guarantee.IsPledged
        || await FreeAsync(guarantor, given.Loan, await OthersAsync(guarantor, given.Loan)) is not { } free
        || given.Guarantee.Figures.Amount <= free;

    public async Task UseAsync(ActorId guarantor, GivenGuarantee given)
    {
        if (!given.Guarantee.IsPledged)
            return;
        var others = await OthersAsync(guarantor, given.Loan);
        var left = await FreeAsync(guarantor, given.Loan, [given, .. others]);
        foreach (var other in others)
        {
            var (loan, ended) = other;
            if (ended is not { IsPledged: true, Status: GuaranteeStatus.Ended, RevivesUntil: { } until }
                || until <= node.Now || await IsHeldAsync(node, other))
                continue;
            if (left is { } room && room.Currency == ended.Figures.Amount.Currency && ended.Figures.Amount <= room)
                left = room - ended.Figures.Amount;
            else
                (await node.Lending.Send(new GuaranteeCommands.EndRevival(
                    LendingGateway.IdOf(loan.OrganizationId, loan.Key), new(Ids.NewRandom()), ActorId.System,
                    ended.Number))).OrThrow();
        }
    }

    /// <summary>Whether a guarantee that is over keeps its room, for as many business days as it can revive.</summary>
    private static async Task<bool> IsHeldAsync(GrowrNode node, GivenGuarantee given)
    {
        if (given.Guarantee is not { EndedAt: { } endedAt, RevivesUntil: { } until } || until <= node.Now
            || IsUntouched(given.Guarantee, GuaranteeStatus.Ended))
            return false;
        var tenant = given.Loan.OrganizationId;
        var dayOf = await node.Dates.DaysOfAsync(node.FindOrganization(tenant)!);
        return await node.Dates.OfAsync(tenant) <= dayOf(endedAt).AddDays((until - endedAt).Days);
    }

    private static bool IsUntouched(GuaranteeView guarantee, GuaranteeStatus status) =>
        guarantee is { WasDemanded: false, Figures.Paid.IsZero: true } && guarantee.Status == status;

    private async Task<List<GivenGuarantee>> OthersAsync(ActorId guarantor, LoanView loan) =>
        (await guarantors.GivenAsync(loan.OrganizationId, guarantor)).FindAll(other => other.Loan.Key != loan.Key);

    /// <returns>Null if she has no pledge in the loan's currency any more.</returns>
    private async Task<Money?> FreeAsync(ActorId guarantor, LoanView loan, List<GivenGuarantee> taken) =>
        (await pledges.OfAsync(loan.OrganizationId, guarantor))?.Signed is { } pledge
        && pledge.Total.Currency == loan.ContractAmount.Currency
            ? await FreeOfAsync(node, pledge, taken, loan)
            : null;
}
