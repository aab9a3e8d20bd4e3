using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Projects;

namespace Growr.Host.UseCases.Funding;

/// <summary>The capital of a project.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Currency">Currency of all amounts.</param>
/// <param name="Available">Free to lend or to pay back; never below zero.</param>
/// <param name="Reserved">Reserved for payouts.</param>
/// <param name="Income">What borrowers paid beyond what they received, less the yield and cash-back that was
/// paid.</param>
/// <param name="JuniorInPlace">The organization's own capital in the project.</param>
/// <param name="SeniorInPlace">Capital of others in the project.</param>
/// <param name="Sources">The sources of capital.</param>
/// <param name="IsClosed">True if the project has ended.</param>
/// <param name="Version">Version of the account; it grows with each change.</param>
internal sealed record CapitalView(ProjectKey ProjectKey, Currency Currency, Money Available, Money Reserved, Money Income, Money JuniorInPlace, Money SeniorInPlace,
    ImmutableArray<FundingSourceView> Sources, bool IsClosed, long Version)
{
    public static CapitalView Of(FundingView account) => new(account.ProjectKey, account.Currency, account.Available, account.Reserved, account.Income, account.JuniorInPlace, account.SeniorInPlace,
        account.Sources, account.IsClosed, account.Version);
}
