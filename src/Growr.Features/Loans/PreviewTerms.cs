using System.Text.Json.Nodes;
using Growr.Actors.Origination;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Projects;

namespace Growr.Features.Loans;

/// <summary>
/// Schedule and cost of a loan that is paid out today under an offer that is not saved yet. `projectKey` of the answer
/// is "preview". The offer has the defaults of `createProject`.
/// </summary>
/// <param name="Offer">What a project would offer.</param>
/// <param name="Amount">The amount of the loan; by default the largest. One outside the limits counts as the nearest
/// limit.</param>
/// <param name="Duration">The number of instalments; by default the most. Likewise kept within the limits.</param>
[Needs(Act.ManageProjects), Costly]
internal sealed record PreviewTerms(ProjectOffer Offer, Money? Amount = null, int? Duration = null) : Query<LoanQuote>
{
    protected override async Task<LoanQuote> RunAsync(Call call)
    {
        if (ProjectValidation.Faults(Offer) is [_, ..] faults)
            throw new RefusedError(Refusal.Invalid(faults));
        if (OfferCost.FaultOf(Offer) is { } tooLow)
            throw new RefusedError(tooLow);
        var planned = PlannedLoan.Nearest(Offer, Amount ?? Offer.LoanMaxAmount, Duration ?? Offer.LoanMaxDuration);
        var today = await call.TodayAsync();
        return LoanQuote.Of(new("preview"), PlannedLoan.Dated(planned, call.Organization, null, null, today), today);
    }

    internal override UseCase WithDefaults(JsonObject given) =>
        this with { Offer = Offer.WithDefaults(given["offer"]!.AsObject()) };
}
