using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Backups;

/// <summary>
/// The secrets of your people that are not in your copies, because they were set before release 1.4.0. Once you have
/// asked for copies, a PIN or password is saved by signing in with it.
/// </summary>
[Named("secretsToReset"), Needs(Act.ManageOrganization)]
internal sealed record CountSecretsToReset : Query<LostSecrets>
{
    protected override Task<LostSecrets> RunAsync(Call call) => call.Get<SharedSecrets>().CountAsync(call.OwnTenant);
}
