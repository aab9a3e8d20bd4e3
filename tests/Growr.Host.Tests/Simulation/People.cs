using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Features.Core;
using Growr.Features.Funding;

namespace Growr.Host.Tests.Simulation;

/// <summary>A person with one loan, whom each of the two offices knows by other keys.</summary>
/// <param name="Name">For the story.</param>
/// <param name="Number">Stays the same when other steps are left out.</param>
/// <param name="Person">The account.</param>
internal sealed record Borrower(string Name, int Number, Dictionary<Office, Support.Member> Person)
{
    public Dictionary<Office, LoanKey> Loan { get; set; } = [];

    /// <summary>Repayments by bank that have not bounced.</summary>
    public Stack<(Slip Slip, Dictionary<Office, PaymentKey> Key)> Transfers { get; } = [];

    /// <summary>Repayments to the paybill that were not taken back.</summary>
    public Stack<(Slip Slip, Dictionary<Office, string> Key)> MobilePayments { get; } = [];

    /// <summary>What losses have left of the risk deposit.</summary>
    public async Task<decimal> DepositAsync(Office office) =>
        (await office.AskAsync(new GetDepositLeft(Loan[office])))!.Value.Units();
}

/// <summary>A person with a signed contract.</summary>
internal sealed record Investor(string Name, string Source, Dictionary<Office, (IntentId Id, Caller Caller)> Contract)
{
    /// <summary>The capital that came by bank, unless it has bounced.</summary>
    public (Slip Slip, Dictionary<Office, FundingKey> Key)? Transfer { get; set; }

    public bool WasPaid { get; set; }

    public async Task<RepaymentLine?> ClaimAsync(Office office) =>
        (await office.AskAsync(new PlanRepayment(office.Project)))!.Lines
        .FirstOrDefault(line => line.IntentId == Contract[office].Id.Value);
}
