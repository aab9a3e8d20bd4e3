using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>A kind of credential that your organization issues; null if it does not issue it.</summary>
[Needs(Act.IssueCredentials), ForKeys(ApiRight.IssueCredentials)]
internal sealed record GetOffer(string Category) : Query<OfferedCategory?>
{
    protected override async Task<OfferedCategory?> RunAsync(Call call) =>
        (await call.OffersAsync()).FirstOrDefault(one => one.Category == Category);
}
