using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Tenancy;
using Growr.Host.Integrations;

namespace Growr.Host.UseCases.Funding;

/// <summary>
/// How all cash of a project would be divided if it were paid back today, without the interest promised to senior
/// capital.
/// </summary>
[Needs(Act.HandleFunding), ForKeys(ApiRight.ReadFunding)]
internal sealed record GetWaterfall(ProjectKey ProjectKey) : Query<Waterfall?>
{
    protected override async Task<Waterfall?> RunAsync(Call call)
    {
        var account = await call.AccountAsync(ProjectKey);
        var claims = new TrancheClaims(Money.Zero(account.Currency), account.SeniorInPlace, account.JuniorInPlace);
        return Waterfall.Distribute(account.Available + account.Income, claims);
    }
}
