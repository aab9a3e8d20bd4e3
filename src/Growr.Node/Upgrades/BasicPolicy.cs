using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Tenancy;

namespace Growr.Node.Upgrades;

/// <summary>
/// Reads a stored organization. Releases 1.x had the policy BASIC, which they stored as no policy at all. It becomes
/// STRICT, with a choice of SOLE that an upgrade step takes away where two separate admins exist.
/// </summary>
internal static class BasicPolicy
{
    /// <exception cref="JsonException">It is not an organization.</exception>
    public static Organization ReadOrganization(JsonObject? stored, JsonSerializerOptions options)
    {
        if (stored is null)
            throw new JsonException("null is not an organization.");
        stored.Remove("hasSafeguards");
        if (!stored.ContainsKey("approvalPolicy"))
            stored["mayChooseSole"] = true;
        if (stored["policyRequests"] is JsonArray requests)
            requests.RemoveAll(request => request is JsonObject asked && $"{asked["policy"]}" == "BASIC");
        try
        {
            return stored.Deserialize<Organization>(options)!;
        }
        catch (JsonException wrong)
        {
            // Its line is not that of the file.
            throw new JsonException(wrong.Message, wrong.Path, lineNumber: null, bytePositionInLine: null, wrong);
        }
    }
}
