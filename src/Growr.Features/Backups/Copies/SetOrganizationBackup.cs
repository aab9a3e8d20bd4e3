using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Backups.Age;
using Growr.Features.Backups.Places;

namespace Growr.Features.Backups;

/// <summary>
/// Sends encrypted copies of your organization to a bucket from now on, and begins one. A second admin must send the
/// same command, or use `confirmProposal`. The recovery key opens all members' records, and signs as the organization.
/// </summary>
/// <param name="Recipient">The public half of the recovery key, from `newRecoveryKey` or age-keygen.</param>
/// <param name="Bucket">A public address, as https://HOST/BUCKET. A folder and ?region=NAME can follow.</param>
/// <param name="AccessKey">A key that can list, write and delete there.</param>
/// <param name="SecretKey">Its secret, which is never shown again.</param>
/// <param name="KeyEnding">The last six characters of the recovery key, for the check before a move.</param>
[Needs(Act.ManageOrganization), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record SetOrganizationBackup(
    string Recipient, string Bucket, string AccessKey, string SecretKey, string? KeyEnding = null)
    : ApprovingCommand<BackupStatus>
{
    private const int CharsMax = 500;

    protected override async Task<BackupStatus> RunAsync(Call call)
    {
        CopyAccess.RequireMovable(call.Organization);
        var recipient = AgeRecipient.Parse(Recipient)
            ?? throw RefusedError.Invalid("recipient", "This is not the public half of a recovery key.");
        if (KeyEnding is { Length: not RecoveryKey.EndingChars })
            throw RefusedError.Invalid("keyEnding", "Give the last six characters of the recovery key.");
        var destination = new CopyDestination(
            $"{recipient}", CheckedBucket(call), Checked(AccessKey, "accessKey"), Checked(SecretKey, "secretKey"))
        {
            KeyEnding = KeyEnding,
        };
        var outcome = await call.Get<Proposals>().SubmitAsync(call, CopyProposal.Kind, "copies", destination);
        var status = await call.Get<OrganizationCopies>().StatusAsync(call.Tenant);
        return status with { IsOnlyProposed = outcome == ProposalOutcome.Waits };
    }

    private string CheckedBucket(Call call) =>
        Bucket.Length <= CharsMax && BucketAddress.Read(Bucket.Trim()) is { } address
        && call.Node.Web.MayAsk(address.Server) && !address.Prefix.Any(TypedText.IsControl)
            ? Bucket.Trim()
            : throw RefusedError.Invalid("bucket",
                "Give the public address of a bucket without its keys, such as https://s3.example.com/copies.");

    private static string Checked(string key, string field) =>
        key.Trim() is { Length: > 0 and <= CharsMax } trimmed && trimmed.All(letter => letter is > ' ' and <= '~')
            ? trimmed
            : throw RefusedError.Invalid(field, "Copy the key as the bucket's provider shows it, without spaces.");
}
