using System.Text.Json;

namespace Growr.Features.Relays;

/// <summary>What a relay is asked for. Its answers are compared with this, because it may send anything.</summary>
internal sealed record NostrFilter(int Kind)
{
    public IReadOnlyList<string>? Ids { get; init; }

    public string? Author { get; init; }

    /// <summary>The event has one of these IDs in an <c>e</c> tag.</summary>
    public IReadOnlyList<string>? RefersTo { get; init; }

    /// <summary>The event has this key in a <c>p</c> tag.</summary>
    public string? Addressee { get; init; }

    public int Limit { get; init; } = 10;

    public bool Matches(NostrEvent one) => one.Kind == Kind
        && (Ids is null || Ids.Contains(one.Id))
        && (Author is null || one.Author == Author)
        && (RefersTo is null || one.Values("e").Intersect(RefersTo).Any())
        && (Addressee is null || one.Values("p").Contains(Addressee));

    public string ToJson()
    {
        var fields = new Dictionary<string, object> { ["kinds"] = new[] { Kind }, ["limit"] = Limit };
        if (Ids is not null) fields["ids"] = Ids;
        if (Author is not null) fields["authors"] = new[] { Author };
        if (RefersTo is not null) fields["#e"] = RefersTo;
        if (Addressee is not null) fields["#p"] = new[] { Addressee };
        return JsonSerializer.Serialize(fields);
    }
}
