using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text.Json;
using Growr.Actors.Identity.Custody;

namespace Growr.Features.MemberFiles;

/// <summary>
/// A member's file, or what is retained of it. Each has a key of its own in custody, apart from that of the credit
/// record, which its owner can take away. Destroying the key ends the file and its attachments in every copy.
/// </summary>
internal sealed class FileRow
{
    public const string Table = "member_files";
    public const string OwnKind = "file:", RetainedKind = "retained:";

    /// <summary>Also the name under which custody has its key.</summary>
    public required string Id { get; init; }

    public required string TenantId { get; init; }
    public required string UserId { get; init; }

    /// <summary>A keyed hash of the ID number. What is retained has none, so that no guess can be confirmed.</summary>
    public string? IdHash { get; set; }

    /// <summary>Null for a member's own file.</summary>
    public DateOnly? RetainedUntil { get; set; }

    /// <summary>From then on it cannot be read, and <see cref="FileExpiry"/> destroys it.</summary>
    public DateTimeOffset? DueAt { get; set; }

    /// <summary>The organization's newest data key when the file's key was made.</summary>
    public string DataKeyId { get; set; } = "";

    public long Version { get; set; }

    /// <summary>A <see cref="FileContent"/> in a <see cref="SealedBox"/>. Bytes would be taken for a data key's.
    /// </summary>
    public string Box { get; set; } = "";

    private string Place => Envelope.Place("file", TenantId, Id);

    public static string OwnId(ActorId member) => $"{OwnKind}{member}";

    public static string RetainedId(ActorId member) => $"{RetainedKind}{member}";

    /// <summary>Null once its key is destroyed.</summary>
    public PersonKey? KeyIn(IPersonKeys keys) => keys.Find(new(TenantId), new(Id), Sealed().KeyId);

    /// <summary>Null once its key is destroyed.</summary>
    /// <exception cref="CryptographicException">It is damaged.</exception>
    public FileContent? Open(IPersonKeys keys)
    {
        using var key = KeyIn(keys);
        return key is null ? null
            : key.TryOpen(Place, Sealed(), out var plain) ? JsonSerializer.Deserialize<FileContent>(plain, Form)
            : throw new CryptographicException($"{Id} is damaged.");
    }

    public void Seal(PersonKey key, FileContent content) =>
        Box = JsonSerializer.Serialize(key.Seal(Place, JsonSerializer.SerializeToUtf8Bytes(content, Form)), Form);

    private SealedBox Sealed() => JsonSerializer.Deserialize<SealedBox>(Box, Form)!;

    private static readonly JsonSerializerOptions Form = WireTypes.JsonOptions();
}

/// <summary>What is encrypted of a file.</summary>
internal sealed record FileContent
{
    public static readonly FileContent Empty = new();

    public FileDetails Details { get; init; } = new();

    /// <summary>Counts the changes of the details, so that an upload spoils nobody's open form.</summary>
    public int Version { get; init; }

    public ImmutableArray<StoredAttachment> Attachments { get; init; } = [];

    /// <summary>Only of what is retained, like the loans.</summary>
    public string Name { get; init; } = "";

    public ImmutableArray<RetainedLoan> Loans { get; init; } = [];

    public override string ToString() => "content of a file";
}

/// <param name="Shown">What readers see of it.</param>
/// <param name="Key">Encrypts only its content, which so stays the same when another file takes it over.</param>
/// <param name="Hash">SHA-256 of its content, by which a repeated upload is known.</param>
internal sealed record StoredAttachment(Attachment Shown, byte[] Key, string Hash);
