using Growr.Actors.Tenancy;

namespace Growr.Features.Network.Remote;

/// <summary>Every differing statement that a lender has signed about your investment, oldest first.</summary>
/// <param name="Id">ID of the remote intent.</param>
[Named("remoteStatements"), Needs(Act.HandleIntents), ForKeys(ApiRight.ReadInvestments), Costly]
internal sealed record ListRemoteStatements(string Id) : ListQuery<Page<KeptStatement>>
{
    protected override async Task<Page<KeptStatement>> RunAsync(Call call)
    {
        var (deal, papers) = (await call.DealAsync(Id), call.Get<RemotePapers>());
        return await this.PageOfAsync(
            await papers.ListAsync(deal, isContract: false), "kept/", one => $"{one.Value.UtcTicks:D20}/{one.Key}",
            async one => new KeptStatement(one.Value, (await papers.TextAsync(deal, one.Key))!));
    }
}

/// <summary>A statement of a lender, kept as evidence.</summary>
/// <param name="HeardAt">When it first came.</param>
/// <param name="Statement">The signed text, a compact JWS of the type growr-statement+jwt.</param>
internal sealed record KeptStatement(DateTimeOffset HeardAt, string Statement);
