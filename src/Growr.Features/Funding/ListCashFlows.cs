using Growr.Actors.Tenancy;

namespace Growr.Features.Funding;

/// <summary>What you have paid in and received as an investor, oldest first.</summary>
/// <param name="Year">Only this calendar year.</param>
/// <param name="Network">True to include your investments on other nodes, as they were last heard.</param>
/// <param name="Reversed">True to list instead your payments that a lender has confirmed and then reversed.</param>
[Named("cashFlows"), Needs(Act.HandleFunding), ForKeys(ApiRight.ReadInvestments), Costly]
internal sealed record ListCashFlows(int? Year = null, bool Network = false, bool Reversed = false)
    : ListQuery<Page<CapitalFlow>>
{
    protected override async Task<Page<CapitalFlow>> RunAsync(Call call) => this.PageOf(
        (await CapitalFlow.OfAsync(call, Network, Reversed)).Where(flow => Year is null || flow.On.Year == Year),
        "flow/", flow => $"{flow.On:O}/{(flow.Amount.IsPositive ? 1 : 0)}/"
            + (flow.OrganizationDid is { } at ? Holdings.KeyAt(at, $"{flow.ProjectKey}/{flow.Key}") : flow.Key.Value));
}
