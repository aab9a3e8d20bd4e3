namespace Growr.Features.Network.Following;

/// <summary>An investors' book that a lender has named to us, and what we have found in it.</summary>
internal sealed class FollowedBookRow
{
    public required string OrganizationDid { get; init; }

    public required string ProjectKey { get; init; }

    /// <summary>It counts the books of the project from 1. The last is followed, and the others are evidence.</summary>
    public required int Number { get; init; }

    public required string Book { get; set; }

    /// <summary>How far its loans are in the table.</summary>
    public long LengthBlocks { get; set; }

    /// <summary>The hash at that length. It shows a fork also where the copy was lost.</summary>
    public string? TreeHash { get; set; }

    /// <summary>When the lender last had nothing newer.</summary>
    public DateTimeOffset? HeardAt { get; set; }

    /// <summary>When its loans last changed.</summary>
    public DateTimeOffset? GrewAt { get; set; }

    public bool IsUnreadable { get; set; }

    public bool IsNearlyFull { get; set; }

    /// <summary>The totals of its loans as JSON. Release 1.3.0 stores loans without updating them.</summary>
    public string? Totals { get; set; }

    public bool IsForked { get; set; }

    /// <summary>The proof of the fork, as nodes report conflicts; null if the copy was lost.</summary>
    public string? Conflict { get; set; }

    /// <summary>The public book, and the lengths of both on which the last comparison depends.</summary>
    public string? Compared { get; set; }

    public bool Differs { get; set; }

    /// <summary>What its loans are stored under.</summary>
    public string Place() => $"{OrganizationDid}/{ProjectKey}/{Number}";
}

/// <summary>A checked row of such a book, which every member of a cluster can list.</summary>
internal sealed class FollowedLoanRow
{
    public required string Place { get; init; }

    public required string LoanRef { get; init; }

    /// <summary>The loan as JSON.</summary>
    public string Loan { get; set; } = "";

    /// <summary>It sorts the newest first. It is right while the totals of its book are current.</summary>
    public string Position { get; set; } = "";
}
