using System.Collections.Immutable;
using System.Globalization;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Identity.Schemas;

namespace Growr.Actors.Identity.Issuing;

/// <summary>The credentials of an issuer in the order of their issue, found by ID or by place in the list.</summary>
internal sealed record IssuedCredentials
{
    public int Count { get; private init; }

    private Items<string, Entry> ByNumber { get; init; } = new();
    private Items<string, string> NumberById { get; init; } = new();
    private Items<int, string> NumberByPlace { get; init; } = new();

    public IssuedCredential this[string id] => ByNumber[NumberById[id]].Credential;

    public IssuedCredential? Find(string id) => Numbered(NumberById.GetValueOrDefault(id));

    public IssuedCredential? At(int place) => Numbered(NumberByPlace.GetValueOrDefault(place));

    public bool Uses(int place) => NumberByPlace.ContainsKey(place);

    /// <summary>What it is about. That stays when it is issued for another key, with claims held back.</summary>
    public string? SubjectOf(string id) => ByNumber[NumberById[id]].Subject;

    /// <summary>Those issued after one; all for null, and none for an unknown one.</summary>
    public IEnumerable<IssuedCredential> After(string? id) =>
        (id is null ? ByNumber : NumberById.TryGetValue(id, out var number) ? ByNumber.From(number).Skip(1) : [])
            .Select(one => one.Value.Credential);

    /// <summary>A credential, what it replaced, and what replaced any of these; oldest first.</summary>
    public List<IssuedCredential> UnderEachKey(IssuedCredential credential)
    {
        while (credential.Replaces is { } old) credential = this[old];
        List<string> numbers = [NumberById[credential.Id]];
        for (var i = 0; i < numbers.Count; i++) numbers.AddRange(ByNumber[numbers[i]].ReplacedBy);
        return [.. numbers.Order(StringComparer.Ordinal).Select(number => ByNumber[number].Credential)];
    }

    /// <summary>The part of the register that has a place, or that place alone.</summary>
    public RegisterPart PartWith(int place, bool isSingle, StatusMarks marks)
    {
        var width = isSingle ? 1 : RegisterPart.WidthFor(Count);
        var from = place - place % width;
        // The places are sorted as text, so the shorter of two whole walks is taken.
        var numbers = Count < width
            ? NumberByPlace.Where(one => int.Parse(one.Key, CultureInfo.InvariantCulture) / width == place / width)
                .Select(one => one.Value)
            : Enumerable.Range(from, width).Select(one => NumberByPlace.GetValueOrDefault(one)).OfType<string>();
        var entries = numbers.Select(number => ByNumber[number]).ToList();
        return new(width, [.. entries.Select(one => one.Registered(marks))])
        {
            Content = isSingle && entries is [{ ContentTag: { } tag } only] ? new(only.Credential.Id, tag) : null,
        };
    }

    public IssuedCredentials Add(IssuerEvents.CredentialIssued issued, IssuedCredential credential)
    {
        var tag = issued.ClaimsDigest is null ? issued.ContentTag : null;
        var number = $"{Count:D9}";
        var before = credential.Replaces is not { } old ? ByNumber
            : Changed(old, entry => entry with { ReplacedBy = entry.ReplacedBy.Add(number) });
        return new()
        {
            Count = Count + 1,
            ByNumber = before.SetItem(number, new Entry(credential, issued.SubjectTag, [], issued.ClaimsDigest, tag)),
            NumberById = NumberById.SetItem(credential.Id, number),
            NumberByPlace = NumberByPlace.SetItem(credential.StatusIndex, number),
        };
    }

    public IssuedCredentials With(IssuedCredential changed) =>
        this with { ByNumber = Changed(changed.Id, entry => entry with { Credential = changed }) };

    private Items<string, Entry> Changed(string id, Func<Entry, Entry> change) =>
        ByNumber.SetItem(NumberById[id], change(ByNumber[NumberById[id]]));

    private IssuedCredential? Numbered(string? number) => number is null ? null : ByNumber[number].Credential;

    private sealed record Entry(
        IssuedCredential Credential, string? Subject, ImmutableArray<string> ReplacedBy, string? ClaimsDigest,
        string? ContentTag)
    {
        public RegisterEntry Registered(StatusMarks marks)
        {
            var (_, category, holder, place, from, until, _, _) = Credential;
            var mark = RegisterEntry.MarkOf(
                place, CredentialCategory.VctOf(category), holder, from, until, ClaimsDigest);
            return new(place, mark, marks.ValueAt(place));
        }
    }
}
