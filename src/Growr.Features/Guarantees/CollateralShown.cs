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
    public override string ToString() => $"item {Item.Number} of {LoanKey}";

    public static async Task<List<CollateralShown>> OfAsync(Call call, LoanView loan)
    {
        var shown = new List<CollateralShown>();
        foreach (var (item, identifier) in await OpenAsync(call, loan))
            shown.Add(new(loan.Key, item, identifier, item.Status == CollateralStatus.ToHandBack
                && identifier is not null
                && await call.Get<LoanLookup>().BorrowerOfAsync(call.Tenant, loan) is { } borrower
                && await LoansSecuredAsync(call, borrower.Id, item.Kind, identifier) is not []));
        return shown;
    }

    /// <remarks>LIMIT: identifiers are sealed for each borrower, so two borrowers can pledge the same item.</remarks>
    public static async Task<List<LoanKey>> LoansSecuredAsync(
        Call call, ActorId borrower, CollateralKind kind, string identifier)
    {
        var secured = new List<LoanKey>();
        foreach (var loan in await call.Get<LoanLookup>().LoansOfAsync(call.Tenant, borrower))
            foreach (var (item, other) in await OpenAsync(call, loan))
                if (item.Status == CollateralStatus.Pledged && item.Kind == kind && Bare(other) == Bare(identifier))
                    secured.Add(loan.Key);
        return secured;
    }

    private static async Task<(CollateralItem, string?)[]> OpenAsync(Call call, LoanView loan)
    {
        if (loan.Collateral is not { } items)
            return [];
        var boxes = (await call.Get<Guarantors>().OfAsync(call.Tenant, loan.Key))!.Identifiers;
        return await Task.WhenAll(items.Select(async item =>
            (item, await call.Get<BorrowerTexts>().OpenedAsync(call.Tenant, boxes[item.Number - 1]))));
    }

    private static string Bare(string? text) =>
        string.Concat((text ?? "").Where(char.IsLetterOrDigit)).ToUpperInvariant();
}
