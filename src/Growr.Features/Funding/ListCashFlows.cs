using Growr.Actors.Tenancy;

namespace Growr.Features.Funding;

/// <summary>What you have paid in and received as an investor, oldest first.</summary>
/// <param name="Year">Only this calendar year.</param>
[Named("cashFlows"), Needs(Act.HandleFunding), Costly]
internal sealed record ListCashFlows(int? Year = null) : ListQuery<Page<CapitalFlow>>
{
    protected override Task<Page<CapitalFlow>> RunAsync(Call call) => Task.FromResult(this.PageOf(
        CapitalFlow.Of(call).Where(flow => Year is null || flow.On.Year == Year), "flow/",
        flow => $"{flow.On:O}/{(flow.Amount.IsPositive ? 1 : 0)}/{flow.Key}"));
}
