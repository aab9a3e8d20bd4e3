using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;

namespace Growr.Features.Accounting;

/// <summary>Your organization's classes and provisions; the defaults are not checked against any regulation.</summary>
[Named("provisionTable"), Needs(Act.MoveLoans)]
internal sealed record GetProvisionTable : Query<ProvisionTable>
{
    protected override Task<ProvisionTable> RunAsync(Call call) => call.Get<Months>().TableAsync(call.OwnTenant);
}
