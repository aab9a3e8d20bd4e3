using Growr.Actors.Lending;
using Growr.Features.Loans;

namespace Growr.Features.Sheets;

/// <summary>
/// Keeps a member's guarantees within her pledge. A repaid loan frees its part at once, because groups begin their next
/// cycle at once. A reversal could revive that part, so it is released when another loan needs its room.
/// </summary>
internal sealed class PledgeRoom(GrowrNode node, Pledges pledges, Guarantors guarantors) : IGuaranteeRoom
{
    /// <summary>What is left of a pledge. A guarantee for which she was asked to pay never gives its amount back.
    /// </summary>
    public static Money FreeOf(SignedPledge pledge, IEnumerable<GivenGuarantee> all, DateTimeOffset now) => all
        .Where(given => given.Guarantee.IsPledged && given.Loan.ContractAmount.Currency == pledge.Total.Currency
            && (given.IsBinding || (given.Guarantee.RevivesUntil > now && !IsUntouched(given.Guarantee))
                || (given.Guarantee.WasDemanded && given.Loan.StartDate >= pledge.SignedOn)))
        .Select(given => given.Guarantee)
        .Select(taken => taken.Status == GuaranteeStatus.Signed ? taken.Figures.Exposure : taken.Figures.Amount)
        .Aggregate(pledge.Total, (free, taken) => free - Money.Min(free, taken));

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
        foreach (var (loan, ended) in others.Where(other => other.Guarantee.IsPledged && IsUntouched(other.Guarantee)
            && other.Guarantee.RevivesUntil > node.Now))
            if (left is { } room && room.Currency == ended.Figures.Amount.Currency && ended.Figures.Amount <= room)
                left = room - ended.Figures.Amount;
            else
                (await node.Lending.Send(new GuaranteeCommands.EndRevival(
                    LendingGateway.IdOf(loan.OrganizationId, loan.Key), new(Ids.NewRandom()), ActorId.System,
                    ended.Number))).OrThrow();
    }

    private static bool IsUntouched(GuaranteeView guarantee) =>
        guarantee is { Status: GuaranteeStatus.Ended, WasDemanded: false, Figures.Paid.IsZero: true };

    private async Task<List<GivenGuarantee>> OthersAsync(ActorId guarantor, LoanView loan) =>
        (await guarantors.GivenAsync(loan.OrganizationId, guarantor)).FindAll(other => other.Loan.Key != loan.Key);

    /// <returns>Null if she has no pledge in the loan's currency any more.</returns>
    private async Task<Money?> FreeAsync(ActorId guarantor, LoanView loan, List<GivenGuarantee> taken) =>
        (await pledges.OfAsync(loan.OrganizationId, guarantor))?.Signed is { } pledge
        && pledge.Total.Currency == loan.ContractAmount.Currency
            ? FreeOf(pledge, taken, node.Now)
            : null;
}
