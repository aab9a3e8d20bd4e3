using Growr.Actors.Tenancy;

namespace Growr.Features.Tenancy;

/// <summary>Who votes on larger loans; null while one admin decides on all. For admins and auditors.</summary>
[Named("creditCommittee"), Needs(Act.DecideLoans)]
internal sealed record GetCreditCommittee : Query<CreditCommittee?>
{
    protected override Task<CreditCommittee?> RunAsync(Call call) => Task.FromResult(call.Organization.Committee);
}
