namespace Growr.Features.Credentials;

/// <summary>The signed status list of an issuer on this node; null if there is none.</summary>
/// <param name="Uri">Address of the list, as the status of a credential names it.</param>
[Anyone]
internal sealed record GetStatusList(string Uri) : Query<string?>
{
    protected override Task<string?> RunAsync(Call call) => Task.FromResult(call.Node.PublishedStatusList(Uri));
}
