using System.Collections.Immutable;
using Growr.Actors.Accounting;
using Growr.Actors.Lending;
using Growr.Features.Accounting;
using Growr.Features.Projects;

namespace Growr.Features.Reports;

// Closed months are stored in this form, so it only gains optional fields.

/// <summary>The accounts of a period, and the loans as they stood at its end.</summary>
/// <param name="LegalName">Of the organization; for a closed month as it was then.</param>
/// <param name="From">The first day.</param>
/// <param name="Until">The last day; at most the business date.</param>
/// <param name="Provisions">The table by which the loans were classed.</param>
/// <param name="Currencies">The figures of each currency, that of the organization first.</param>
internal sealed record PeriodReport(
    string LegalName, DateOnly From, DateOnly Until, ProvisionTable Provisions,
    ImmutableArray<PeriodFigures> Currencies);

/// <summary>A period in one currency.</summary>
/// <param name="Currency">Currency of all amounts here.</param>
/// <param name="Accounts">The trial balance. Accounts from 4000 are the income statement; the others and the result
/// are the balance sheet.</param>
/// <param name="Classes">The running loans, for each class of the table.</param>
/// <param name="AtRisk30">As in `lendingFigures`.</param>
/// <param name="AtRisk90">As in `lendingFigures`.</param>
/// <param name="Vintages">As in `vintages`.</param>
/// <param name="Collections">As in `collectionsByMonth`, for the last twelve months.</param>
internal sealed record PeriodFigures(
    Currency Currency, ImmutableArray<AccountBalance> Accounts, ImmutableArray<ClassedLoans> Classes,
    PrincipalAtRisk AtRisk30, PrincipalAtRisk AtRisk90, ImmutableArray<Vintage> Vintages,
    ImmutableArray<MonthlyCollection> Collections)
{
    /// <summary>As in `lendingFigures`; null for a month that release 1.2.0 has closed.</summary>
    public PortfolioRisk? Risk { get; init; }
}

/// <summary>The running loans of one class.</summary>
/// <param name="Class">The class.</param>
/// <param name="Loans">Number of the loans.</param>
/// <param name="Principal">Principal that is owed on them.</param>
/// <param name="Interest">Interest that they have earned and that is not paid, also what is in suspense.</param>
/// <param name="Provision">What is set aside for them.</param>
internal sealed record ClassedLoans(LoanClass Class, int Loans, Money Principal, Money Interest, Money Provision);
