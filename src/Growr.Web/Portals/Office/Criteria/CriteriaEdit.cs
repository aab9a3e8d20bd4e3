using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Features.Projects;
using static Growr.Web.Portals.Office.CriteriaForm;

namespace Growr.Web.Portals.Office;

/// <summary>Changes in criteria what was changed in their fields, and nothing else.</summary>
/// <param name="before">The criteria that the form was made from.</param>
/// <param name="value">What a field has now; null if it is empty.</param>
internal sealed class CriteriaEdit(CriteriaForm before, Func<string, string?> value)
{
    private readonly JsonObject _root = before.Root.DeepClone().AsObject();
    private readonly Dictionary<string, string> _ids = [];

    private JsonObject Texts => (_root["declineTexts"] ??= new JsonObject()).AsObject();

    /// <summary>Criteria that change get the next version, and a form that is sent again changes nothing.</summary>
    public string Write()
    {
        foreach (var kind in Kinds) WriteCredential(kind);
        WriteRule();
        if (before.HasShareField) WriteShare();
        if (IsChanged(DebtsField))
            Set(_root, DebtsField, value(DebtsField) is null ? null : true);
        (_root["pricing"] as JsonArray)?.RemoveAll(IsRemoved);
        if (Texts.Count == 0 && before.Root["declineTexts"] is null) _root.Remove("declineTexts");
        if (JsonNode.DeepEquals(_root, before.Root)) return before.Json;
        _root["version"] = (long)_root["version"]! + 1;
        return _root.ToJsonString(Readable);
    }

    private void WriteCredential(string kind)
    {
        var all = _root["credentials"]!.AsArray();
        var wanted = Find(before.Ids.GetValueOrDefault(kind));
        if (value(kind) is null)
        {
            all.Remove(wanted);
            return;
        }
        if (wanted is null)
        {
            var id = kind.Replace('-', '_');
            while (Find(id) is not null) id += "_";
            all.Add(wanted = new JsonObject { ["id"] = id, ["categories"] = new JsonArray(kind) });
        }
        _ids[kind] = $"{wanted["id"]}";
        Set(wanted, "minIssuerLevel", value(IssuerField(kind))?.ToUpperInvariant());
        if (!IsChanged(DaysField(kind))) return;
        Set(wanted, "maxAgeDays", value(DaysField(kind)) is { } days ? JsonNode.Parse(days) : null);
        // The organization's own words for a refusal may name the old number.
        Texts.Remove("TooOld");

        JsonObject? Find(string? named) => all.FirstOrDefault(one => $"{one!["id"]}" == named)?.AsObject();
    }

    private void WriteRule()
    {
        var kept = before.Parts.Index().Where(part => before.Checks.TryGetValue(part.Index, out var check)
            ? _ids.ContainsKey(check.Category) && !IsChanged(check.Name)
            : !IsRemoved(part.Item)).ToList();
        var added = UsualCheck.All.Where(check => _ids.ContainsKey(check.Category) && value(check.Name) is not null
            && !kept.Exists(part => before.Checks.GetValueOrDefault(part.Index) == check)).ToList();
        if (kept.Count == before.Parts.Count && added.Count == 0) return;
        MoveTexts(kept.ConvertAll(part => part.Index));
        var parts = new JsonArray([.. kept.Select(part => part.Item?.DeepClone())]);
        foreach (var check in added)
        {
            Texts[$"{False}and/{parts.Count}"] = check.Declined(value(check.Name)!);
            parts.Add(check.RuleFor(_ids[check.Category], value(check.Name)!));
        }
        _root["rule"] = parts.Count == 0 ? Always : new JsonObject { ["and"] = parts };
    }

    /// <summary>What a declined borrower reads is stored by the place of its part, and so must move with it.</summary>
    private void MoveTexts(List<int> keptPlaces)
    {
        var old = Texts.Where(text => text.Key.StartsWith(False, StringComparison.Ordinal)).ToList();
        foreach (var text in old) Texts.Remove(text.Key);
        foreach (var (place, oldPlace) in keptPlaces.Index())
        {
            var prefix = before.Root["rule"]!["and"] is JsonArray ? $"{False}and/{oldPlace}/" : False;
            foreach (var (key, text) in old.Where(one => $"{one.Key}/".StartsWith(prefix, StringComparison.Ordinal)))
                Texts[$"{False}and/{place}{key[(prefix.Length - 1)..]}".TrimEnd('/')] = text;
        }
    }

    private void WriteShare()
    {
        var share = _ids.ContainsKey(Income) ? value(ShareField) : null;
        if (share == before.ValueOf(ShareField)) return;
        Texts.Remove("InstalmentTooHigh");
        var plain = CultureInfo.InvariantCulture;
        Set(_root, "affordability", share is null ? null : new JsonObject
        {
            ["credential"] = _ids[Income],
            ["maxShare"] = (decimal.Parse(share, plain) / 100).ToString(plain),
        });
    }

    private bool IsChanged(string name) => value(name) != before.ValueOf(name);

    private bool IsRemoved(JsonNode? part) => value(RemoveField(part)) is not null;

    private static void Set(JsonObject within, string name, JsonNode? member)
    {
        if (member is null) within.Remove(name);
        else within[name] = member;
    }

    private const string False = "FALSE:/";

    // Programmers read this text, and would find \u003E in it for the sign of a comparison.
    private static readonly JsonSerializerOptions Readable =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };
}
