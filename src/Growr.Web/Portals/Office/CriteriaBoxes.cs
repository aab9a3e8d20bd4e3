using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Identity.Schemas;
using Growr.Features.Core.Wording;
using Growr.Features.Projects;

namespace Growr.Web.Portals.Office;

/// <summary>
/// Criteria as the boxes of a form say them. A box leaves a usual check out, so that a form without it checks.
/// </summary>
/// <param name="Kinds">The credentials to show.</param>
/// <param name="LeftOut">The usual checks of those that are not made.</param>
internal sealed record CriteriaBoxes(List<string> Kinds, List<UsualCheck> LeftOut)
{
    public static CriteriaBoxes In(SentForm form, Words words) =>
        CredentialCategory.All.Select(category => category.Name).Where(name => form[name] == "yes")
            .ToList() is [_, ..] kinds
            ? new(kinds, [.. UsualCheck.All.Where(check => form[check.Name] == "yes")])
            : throw new RefusedError(Codes.Validation,
                words["Choose at least one credential that borrowers must show."]);

    /// <summary>Null for criteria that say more than boxes can: saving boxes would drop their rules.</summary>
    public static CriteriaBoxes? Of(string criteria)
    {
        var given = JsonNode.Parse(criteria)!;
        var kinds = given["credentials"]!.AsArray().Select(wanted => $"{wanted!["categories"]?[0]}").ToList();
        var parts = given["rule"]!["and"] as JsonArray ?? [];
        var boxes = new CriteriaBoxes(kinds, [.. UsualCheck.All.Where(check =>
            kinds.Contains(check.Category) && !parts.Any(part => JsonNode.DeepEquals(part, RuleOf(check))))]);
        return boxes.Say(criteria) ? boxes : null;
    }

    public string Criteria(int version = 1)
    {
        var checks = UsualCheck.All.Except(LeftOut).Where(check => Kinds.Contains(check.Category)).ToList();
        var criteria = new JsonObject
        {
            ["version"] = version,
            ["credentials"] = new JsonArray([.. Kinds.Select(kind => new JsonObject
            {
                ["id"] = IdOf(kind),
                ["categories"] = new JsonArray(kind),
                ["minIssuerLevel"] = "SELF",
            })]),
            ["rule"] = checks.Count == 0
                ? JsonNode.Parse("""{"==":[1,1]}""")
                : new JsonObject { ["and"] = new JsonArray([.. checks.Select(RuleOf)]) },
        };
        if (checks.Count > 0)
            criteria["declineTexts"] = new JsonObject(checks.Select((check, place) =>
                KeyValuePair.Create<string, JsonNode?>($"FALSE:/and/{place}", check.Declined)));
        return criteria.ToJsonString(Readable);
    }

    /// <summary>Criteria that change get the next version, and a form that is sent again changes nothing.</summary>
    public string After(string criteria, int version) => Say(criteria) ? criteria : Criteria(version + 1);

    private bool Say(string criteria)
    {
        var given = JsonNode.Parse(criteria)!;
        given["version"] = 1;
        return JsonNode.DeepEquals(given, JsonNode.Parse(Criteria()));
    }

    private static JsonNode RuleOf(UsualCheck check) => check.RuleFor(IdOf(check.Category));

    private static string IdOf(string kind) => kind.Replace('-', '_');

    // Admins edit this text, and would find \u003E in it for the sign of a comparison.
    private static readonly JsonSerializerOptions Readable =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };
}
