using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>All kinds of credentials that your organization issues.</summary>
[Named("vcOffers"), Needs(Act.IssueCredentials), ForKeys(ApiRight.IssueCredentials)]
internal sealed record ListVCOffers : Query<IReadOnlyList<OfferedCategory>>
{
    protected override Task<IReadOnlyList<OfferedCategory>> RunAsync(Call call) => call.OffersAsync();
}
