using System.Collections.Immutable;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Newcomers;

/// <summary>What a loan costs at one lender. This node computes it from the lender's published terms.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Name">Name of the project.</param>
/// <param name="OrganizationDid">DID of the lender; null for one of this node that no network lists.</param>
/// <param name="Organization">The name that the lender has chosen.</param>
/// <param name="YearlyRate">The effective yearly rate, with fees and without cash-back.</param>
/// <param name="TotalCost">All interest, fees and charges.</param>
/// <param name="Instalment">The largest instalment.</param>
/// <param name="Categories">The kinds of credentials that the project asks for, such as kyc.</param>
/// <param name="Url">The page on which to ask to join. Null for another node without a checked domain, and for this
/// node without a public URL.</param>
internal sealed record LoanOffer(
    ProjectKey ProjectKey, string Name, string? OrganizationDid, string Organization, RateE4 YearlyRate,
    Money TotalCost, Money Instalment, ImmutableArray<string> Categories, string? Url)
{
    /// <summary>What the lender publishes about itself, which nobody has checked; null for nothing.</summary>
    public PublicProfile? PublicProfile => Lender.Profile;

    internal MarketLender Lender { get; private init; } = null!;

    internal LoanQuote Quote { get; private init; } = null!;

    public static LoanOffer Of(MarketLender lender, ListedProject project, LoanQuote quote) => new(
        project.Key, project.Name, lender.Did, lender.Name, quote.YearlyRateWithoutCashBack!.Value,
        quote.Cost.TotalCost, quote.Instalment,
        project.Loans!.Categories.RemoveAll(name => CredentialCategory.Named(name) is null),
        lender.UrlOf($"borrow/{project.Key}"))
    {
        Lender = lender,
        Quote = quote,
    };
}
