namespace Growr.Features.Loans;

/// <summary>Has an organization's own free cash repay what its investors have covered of its costs.</summary>
internal interface ICostRepayment
{
    /// <summary>An organization that has never had both investors and missing cash costs one look at a book.</summary>
    Task RepayAsync(TenantId tenant);
}
