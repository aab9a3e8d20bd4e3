using Growr.Actors.Tenancy;
using Growr.Node.Tenancy;

namespace Growr.Features.Tenancy;

/// <summary>What an organization may use of the node, and what it uses.</summary>
/// <param name="Quota">Its limits.</param>
/// <param name="StoredBytes">Bytes of its events, documents, people and audit log.</param>
/// <param name="Traffic">Its requests at the moment.</param>
internal sealed record OrganizationUsage(Quota Quota, long StoredBytes, Traffic Traffic);
