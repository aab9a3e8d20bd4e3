using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Growr.Features.Backups.Archives;

/// <summary>What a backup says about itself: the first file in it.</summary>
internal sealed record BackupNote
{
    public const string FileName = "backup.json";

    /// <summary>The format of a whole node, and of its keys.</summary>
    public const int WholeFormat = 2;

    /// <summary>The format of an archive with a <see cref="Filter"/>. This release reads no newer one.</summary>
    public const int FilteredFormat = 3;

    /// <summary>The filter of a differential archive. Its value is the <see cref="Hash"/> of the full one.</summary>
    public const string AfterFilter = "after";

    /// <summary>The filter of a copy. Its value is the ID of its one organization.</summary>
    public const string OrganizationFilter = "organization";

    /// <summary>The form of this note and of the files of keys.</summary>
    public static readonly JsonSerializerOptions JsonOptions = new(JsonSerializerDefaults.Web)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    public required int Format { get; init; }

    /// <summary>The release that wrote it.</summary>
    public required string Growr { get; init; }

    /// <summary>The moment that a restore leads back to.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>Public key of the node, or of the organization of a copy.</summary>
    public required string Node { get; init; }

    /// <summary>Whether events and accounts were tables of a PostgreSQL.</summary>
    public bool IsPostgreSql { get; init; }

    /// <summary>Offset of the newest event; 0 without events.</summary>
    public long Events { get; init; }

    /// <summary>The data keys under which people's data was sealed: without these it stays unreadable.</summary>
    public IReadOnlyList<string> DataKeys { get; init; } = [];

    /// <summary>The highest offset that was given out. It is above <see cref="Events"/> after a deletion.</summary>
    public long OffsetsUsed { get; init; }

    /// <summary>Whether the node is a cluster, or was one.</summary>
    public bool IsCluster { get; init; }

    /// <summary>The oldest release that may run on the data; null for any.</summary>
    public Version? OldestRelease { get; init; }

    /// <summary>
    /// The conditions that select a part of the node, by name; null for all of it. A reader refuses a name that it
    /// does not know, so another selection needs no new format.
    /// </summary>
    public IReadOnlyDictionary<string, string>? Filter { get; init; }

    [JsonIgnore] public bool IsDifferential => Filter?.ContainsKey(AfterFilter) == true;

    /// <summary>The organization of a copy; null for the backup of a node.</summary>
    [JsonIgnore]
    public TenantId? Organization => Filter?.GetValueOrDefault(OrganizationFilter) is { } id ? new(id) : null;

    /// <summary>The name of that organization. It is known after a rehearsal of its arrival.</summary>
    [JsonIgnore] public string? OrganizationName { get; init; }

    /// <summary>The SHA-256 of the archive's list of sums. It is known once all parts were read.</summary>
    [JsonIgnore] public string Hash { get; init; } = "";

    /// <summary>
    /// What the check of the content has found, in sentences. It is stored at the end of the archive.
    /// </summary>
    [JsonIgnore] public IReadOnlyList<string> Damage { get; init; } = [];

    [JsonIgnore] public bool IsDamaged => Damage is not [];

    /// <summary>The first of these sentences, for a message.</summary>
    [JsonIgnore] public string DamageText => Printable.Text(string.Join(' ', Damage.Take(SentencesMax)));

    /// <summary>Whether release 1.1.0 or 1.2.0 wrote it.</summary>
    [JsonIgnore] public bool IsFirstFormat => Format == 1;

    /// <summary><see cref="At"/> for people.</summary>
    public string Moment => Text(At);

    public static string Text(DateTimeOffset at) =>
        at.ToString("yyyy-MM-dd HH:mm:ss 'UTC'", CultureInfo.InvariantCulture);

    public byte[] Encode() => JsonSerializer.SerializeToUtf8Bytes(this, Options);

    /// <summary>Null for bytes that no release has written.</summary>
    /// <exception cref="UserError">A newer release wrote it.</exception>
    public static BackupNote? Decode(ReadOnlySpan<byte> bytes, string path)
    {
        try
        {
            var version = JsonSerializer.Deserialize<Head>(bytes, Options);
            if (version is not { Format: > 0, Growr: { } release }) return null;
            if (version.Format > FilteredFormat
                || version.Filter?.Keys.ToList() is not (null or [AfterFilter or OrganizationFilter]))
                throw new UserError($"{path} was made by a newer growr ({Printable.Text(release)}). Use that one.");
            var note = JsonSerializer.Deserialize<BackupNote>(bytes, Options)!;
            // The first format has no signature.
            return note.Filter is null || (note.Format == FilteredFormat && note.Filter.Values.All(Ids.IsValid))
                ? note
                : null;
        }
        catch (JsonException) { return null; }
    }

    private const int SentencesMax = 5;

    private sealed record Head(int Format, string? Growr, Dictionary<string, JsonElement>? Filter);

    private static readonly JsonSerializerOptions Options = new(JsonOptions)
    {
        WriteIndented = true,
        RespectNullableAnnotations = true,
    };
}
