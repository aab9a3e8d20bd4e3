using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Projects;

namespace Growr.Actors.Origination;

/// <summary>What <see cref="OrganizationChecks"/> need to know beside the application and the offer.</summary>
/// <param name="Planned">The loan that was asked for, within the project's limits and at the project's rate.</param>
/// <param name="Loans">What the borrower has in all projects.</param>
public sealed record ApplicationFacts(LoanContract Planned, BorrowerLoans Loans)
{
    /// <summary>The free capital, if an automatic approval needs more; otherwise null.</summary>
    public Money? FreeIfShort { get; init; }

    /// <summary>The latest signature of a running loan or its plan; null if the criteria ask for no income.</summary>
    public DateTimeOffset? LastSignedAt { get; init; }

    public OtherAccount OtherAccount { get; init; }

    public GuaranteeDebt? GuaranteeDebt { get; init; }

    /// <summary>The organization's cap on the effective yearly rate; null for none.</summary>
    public RateE4? YearlyRateMax { get; init; }

    /// <summary>Null for a project without senior terms.</summary>
    public SeniorStanding? Senior { get; init; }
}

/// <summary>What a person owes because of a guarantee, so that nothing new begins.</summary>
public enum GuaranteeDebt { ToGuarantors, UnpaidDemand }

/// <summary>Who has a loan or an open application under another account.</summary>
public enum OtherAccount
{
    None,
    SamePerson,
    Namesake,

    /// <summary>The borrower has shown an identity credential, but not the name and birth date in it.</summary>
    Unknown,
}
