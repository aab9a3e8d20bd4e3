using Growr.Actors.Tenancy;

namespace Growr.Features.Funding;

/// <summary>Your investments: what you have paid in, where, and what came back.</summary>
[Named("portfolio"), Needs(Act.HandleFunding), Costly]
internal sealed record ListPortfolio : ListQuery<Page<Position>>
{
    protected override Task<Page<Position>> RunAsync(Call call)
    {
        call.Needs(Scope.ReadOwn);
        return Task.FromResult(this.PageOf(Positions.Of(call), "position/", one =>
            one.SourceId is { } source ? $"{one.ProjectKey}/{source}" : one.ProjectKey.Value));
    }
}
