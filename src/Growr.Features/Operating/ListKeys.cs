using System.Text.Json.Serialization;
using Growr.Actors.Tenancy;

namespace Growr.Features.Operating;

/// <summary>
/// The keys that protect personal data, without their secrets. A key is made when it is first needed.
/// </summary>
[Named("keys"), Needs(Act.ManageNode)]
internal sealed record ListKeys : ListQuery<Page<KeyState>>
{
    protected override Task<Page<KeyState>> RunAsync(Call call) => Task.FromResult(this.PageOf(
        call.Node.PersonKeys.Ring.Generations(), "key/", key => $"{key.Owner}", key => new KeyState(
            key.Owner is null ? KeyPurpose.Master : KeyPurpose.PersonalData,
            key.Owner is { } owner ? call.Node.FindOrganization(owner)?.Name : null, key.Number)));
}

/// <summary>A key of this node.</summary>
/// <param name="Purpose">What it protects.</param>
/// <param name="Organization">Name of the organization; null for the node's own keys.</param>
/// <param name="Generation">1 for the first key, and one more after each change.</param>
internal sealed record KeyState(KeyPurpose Purpose, string? Organization, int Generation);

/// <summary>What a key protects.</summary>
[JsonConverter(typeof(CodeEnumConverter<KeyPurpose>))]
internal enum KeyPurpose
{
    /// <summary>All other keys; `rotateMasterKey` changes it.</summary>
    Master,

    /// <summary>The personal data of one organization; `rotateDataKey` changes it.</summary>
    PersonalData,
}
