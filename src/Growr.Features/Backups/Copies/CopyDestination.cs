using Growr.Features.Backups.Age;
using Growr.Features.Backups.Places;

namespace Growr.Features.Backups;

/// <summary>The bucket that gets an organization's copies, and the public half of the key that opens them.</summary>
internal sealed record CopyDestination(string Recipient, string Bucket, string AccessKey, string SecretKey)
{
    /// <summary>The recovery key's last characters, which are only its checksum; null if nobody gave them.</summary>
    public string? KeyEnding { get; init; }

    public BucketAddress Address() => BucketAddress.Parse(Bucket);

    /// <summary>Whether a text is the recovery key, or its last characters.</summary>
    public bool IsProvenBy(string typed) => typed.Trim().Equals(KeyEnding, StringComparison.OrdinalIgnoreCase)
        || RecoveryKey.Parse(typed)?.Recipient.ToString() == Recipient;

    public override string ToString() => Bucket;
}
