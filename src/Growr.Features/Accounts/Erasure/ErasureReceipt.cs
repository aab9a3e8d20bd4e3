using System.Collections.Immutable;
using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>What was erased of a person, and what stays and why.</summary>
/// <param name="UserId">The ID under which the remaining data is kept.</param>
/// <param name="ErasedAt">When the person was erased.</param>
/// <param name="Erased">What was erased, in words.</param>
/// <param name="Kept">What stays, and why.</param>
internal sealed record ErasureReceipt(ActorId UserId, DateTimeOffset ErasedAt, ImmutableArray<string> Erased,
    ImmutableArray<KeptData> Kept)
{
    /// <summary>The day on which what the loan agreement lets the organization retain is destroyed; null for nothing.
    /// </summary>
    public DateOnly? RetainedUntil { get; init; }

    /// <summary>The same in an organization that has set rules for members' files.</summary>
    public ErasureReceipt WithFile(DateOnly? retainedUntil) => this with
    {
        RetainedUntil = retainedUntil,
        Erased = Erased.Add("the member's file with its key and its attachments"),
        Kept = retainedUntil is not { } day ? Kept : Kept.Insert(0, new(
            $"name, ID number, address, identity scans and loan numbers, sealed, and destroyed on {day:O}",
            "the loan agreement")),
    };

    public static ErasureReceipt Of(User user, DateTimeOffset at) => new(user.Id, at,
        [
            "name, contact, language, last sign-in, profile",
            "password or PIN, second factor, linked accounts at other providers, recovery codes, sessions",
            .. user.Type == UserType.Borrower ? (ReadOnlySpan<string>)["credit record with its key and all "
                + "credentials, in every copy", "the link between the person and their DIDs in projects",
                "payout targets, old loan numbers, reasons typed about loans, and their number beside unmatched money"]
                : [],
        ],
        [
            .. user.Type == UserType.Borrower ? (ReadOnlySpan<KeptData>)[new("loans and payments, without the person",
                "accounting"), new("references of payments, reasons for dismissing unmatched money, and reasons and "
                + "loan numbers from before release 1.2.0", "stored events are never rewritten"),
                new("keyed hashes of the member number, the name and the phone number",
                    "an imported list must not bring the person back")] : [],
            .. user.Type == UserType.Investor ? (ReadOnlySpan<KeptData>)[new("investments under the user's ID, with "
                + "contracts, messages and addresses for repayments", "accounting of the organizations"),
                new("name and e-mail address at the new host of a lender that has moved",
                    "that host erases them only when it is asked")] : [],
            new("entries of the audit log under the user's ID", "proof of what was done"),
            new("backups made before, until they are 30 days old", "recovery"),
        ]);
}
