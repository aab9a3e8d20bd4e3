using Growr.Actors.Lending;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>An item of collateral, with what identifies it. This is personal data and is never logged.</summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Item">Its figures and status.</param>
/// <param name="Identifier">Its number or description; null after an erasure.</param>
/// <param name="SecuresOtherLoan">True if it is TO_HAND_BACK here, but pledged again, as for a top-up.</param>
internal sealed record CollateralShown(LoanKey LoanKey, CollateralItem Item, string? Identifier, bool SecuresOtherLoan)
{
    /// <summary>True if it is TO_HAND_BACK, but must stay while the borrower owes a guarantor of any loan.</summary>
    public bool ServesGuarantors { get; init; }

    public override string ToString() => $"item {Item.Number} of {LoanKey}";

    public static async Task<List<CollateralShown>> OfAsync(Call call, LoanView loan)
    {
        var shown = new List<CollateralShown>();
        foreach (var (item, identifier) in await OpenAsync(call, loan))
            shown.Add(new(loan.Key, item, identifier, item.Status == CollateralStatus.ToHandBack
                && identifier is not null
                && await call.Get<LoanLookup>().BorrowerOfAsync(call.Tenant, loan) is { } borrower
                && (await UsesAsync(call, borrower.Id, identifier))
                    .Exists(use => use.Status == CollateralStatus.Pledged))
            {
                ServesGuarantors = item.Status == CollateralStatus.ToHandBack
                    && await call.Get<Guarantors>().ClaimsFaultAsync(loan) is not null,
            });
        return shown;
    }

    /// <summary>The loans of a borrower that have an item, and where it stands in each.</summary>
    public static async Task<List<(LoanItem Item, CollateralStatus Status)>> UsesAsync(
        Call call, ActorId borrower, string identifier)
    {
        var uses = new List<(LoanItem, CollateralStatus)>();
        foreach (var loan in await call.Get<LoanLookup>().LoansOfAsync(call.Tenant, borrower))
            foreach (var (item, other) in await TakenAsync(call.Get<Guarantors>(), call.Get<BorrowerTexts>(), loan))
                if (other is not null && Reference.IsSame(other, identifier))
                    uses.Add((new(loan.Key, item.Number), item.Status));
        return uses;
    }

    /// <summary>The items of a loan, and under the number 0 a proposed one, which no other loan may take.</summary>
    public static async Task<(CollateralItem, string?)[]> TakenAsync(
        Guarantors guarantors, BorrowerTexts texts, LoanView loan)
    {
        var items = await OpenAsync(guarantors, texts, loan);
        if (loan.Proposal?.Correction?.Item is not var (kind, box, value, valuedOn, cover))
            return items;
        var proposed = new CollateralItem(0, kind, value, valuedOn, cover, CollateralStatus.Pledged, Proceeds: null);
        return [.. items, (proposed, await texts.OpenedAsync(loan.OrganizationId, box))];
    }

    /// <summary>The items of a loan with their identifiers.</summary>
    public static async Task<(CollateralItem, string?)[]> OpenAsync(
        Guarantors guarantors, BorrowerTexts texts, LoanView loan)
    {
        if (loan.Collateral is not { } items)
            return [];
        var boxes = (await guarantors.OfAsync(loan.OrganizationId, loan.Key))!.Identifiers;
        return await Task.WhenAll(items.Select(async item =>
            (item, await texts.OpenedAsync(loan.OrganizationId, boxes[item.Number - 1]))));
    }

    public static Task<(CollateralItem, string?)[]> OpenAsync(Call call, LoanView loan) =>
        OpenAsync(call.Get<Guarantors>(), call.Get<BorrowerTexts>(), loan);
}
