using Growr.Actors.Common;
using Growr.Actors.Funding;

namespace Growr.Node.Running;

/// <summary>What a project's loans mean for its capital. Past days depend on months that a feature keeps.</summary>
internal interface IFundedLoans
{
    /// <summary>It takes the day, because the business date cannot be read while days are closed.</summary>
    Task<LoanSums> SumsAsync(TenantId tenant, FundingView account, DateOnly today);
}
