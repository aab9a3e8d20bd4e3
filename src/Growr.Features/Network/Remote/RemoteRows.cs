using System.ComponentModel.DataAnnotations.Schema;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Remote;

/// <summary>A holder has a DID for a lender, which is asked for statements from then on.</summary>
internal sealed class MetLenderRow
{
    public required string OrganizationDid { get; init; }

    [Column("UserId")]
    public required string HolderId { get; init; }

    /// <summary>Whether something in the lender's last answer failed its check.</summary>
    public bool HasBadAnswer { get; set; }

    public bool IsToldOfConflict { get; set; }

    public bool IsToldOfOtherHost { get; set; }

    /// <summary>The last change of host that the holder was told of, or that was before the first meeting.</summary>
    public DateTimeOffset? ToldOfChangeAt { get; set; }
}

/// <summary>Lists an entity. It is stored before the entity's first event, so that no step is left unfound.</summary>
internal sealed class RemoteIntentRow
{
    public required string Id { get; init; }

    [Column("UserId")]
    public required string HolderId { get; init; }

    public required string OrganizationDid { get; init; }

    public required string ProjectKey { get; init; }

    /// <summary>The name that the project had at first. Statements have the present one.</summary>
    public required string Project { get; init; }

    public required string Currency { get; init; }

    /// <summary>This and the next two are a <see cref="Actors.Marketplace.Ledgers.LowCover"/>.</summary>
    public DateOnly? CoverLowSince { get; set; }

    public int CoverEarlierDays { get; set; }

    public DateOnly? CoverRecoveredOn { get; set; }

    public required DateTimeOffset CreatedAt { get; init; }

    public DateTimeOffset? HeardAt { get; set; }

    /// <summary>The length of the statement that was heard then.</summary>
    public long StatementChars { get; set; }
}

/// <summary>A statement or a contract, encrypted. It is stored before the event that names it.</summary>
internal sealed class RemotePaperRow
{
    public required string IntentId { get; init; }

    public required bool IsContract { get; init; }

    public required string Hash { get; init; }

    public required DateTimeOffset At { get; init; }

    /// <summary>What it counts against the lender's daily limit.</summary>
    public required long Chars { get; init; }

    public required string Box { get; set; }
}

/// <summary>The last holder for whom an organization was asked after a restore.</summary>
internal sealed class SearchRow
{
    public required string OrganizationDid { get; init; }

    public required string AfterUser { get; set; }
}

/// <summary>The holder ID of a person's account, which a fund has got or is offered.</summary>
internal sealed class HandOverRow
{
    public required string HolderId { get; init; }

    public required string TenantId { get; set; }

    /// <summary>The person, or the operator who has proposed it.</summary>
    public required string By { get; set; }

    public required DateTimeOffset At { get; set; }

    /// <summary>False while an operator's proposal waits for an admin of the fund.</summary>
    public bool IsDone { get; set; }
}

internal static class RemoteTables
{
    extension(AccountsDb db)
    {
        public DbSet<MetLenderRow> MetLenders => db.Set<MetLenderRow>();

        public DbSet<RemoteIntentRow> RemoteIntents => db.Set<RemoteIntentRow>();

        public DbSet<RemotePaperRow> RemotePapers => db.Set<RemotePaperRow>();

        public DbSet<HandOverRow> HandOvers => db.Set<HandOverRow>();

        public DbSet<SearchRow> Searches => db.Set<SearchRow>();
    }
}
