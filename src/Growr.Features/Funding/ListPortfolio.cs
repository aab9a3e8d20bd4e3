using Growr.Actors.Tenancy;

namespace Growr.Features.Funding;

/// <summary>Your investments: what you have paid in, where, and what came back.</summary>
/// <param name="Network">True to include your investments on other nodes, as they were last heard.</param>
[Named("portfolio"), Needs(Act.HandleFunding), ForKeys(ApiRight.ReadInvestments), Costly]
internal sealed record ListPortfolio(bool Network = false) : ListQuery<Page<Position>>
{
    protected override async Task<Page<Position>> RunAsync(Call call)
    {
        call.Needs(Scope.ReadOwn);
        var elsewhere = (await Holdings.OfAsync(call, Network)).Positions;
        return this.PageOf((await Positions.OfAsync(call)).Concat(elsewhere), "position/", one =>
            one.HeardAt is null ? KeyOf(one) : Holdings.KeyAt(one.OrganizationDid, KeyOf(one)));

        static string KeyOf(Position one) =>
            one.SourceId is { } source ? $"{one.ProjectKey}/{source}" : one.ProjectKey.Value;
    }
}
