using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Credentials;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Partners;

/// <summary>
/// Lenders that show each other a borrower's record and debts, with the borrower's consent. <see cref="Keepers"/> and
/// <see cref="DebtInquiry"/> ask through <see cref="PartnerLine"/>, and <see cref="PartnerDesk"/> answers.
/// </summary>
internal sealed class PartnersFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Settings(new PartnerSettings(PartnerLine.WaitMax))
        .Service<PartnerList>().Service<PartnerLine>().Service<RecordNotes>()
        .Service<IKeepers, Keepers>().Service<IPartnerDebts, DebtInquiry>()
        .Service<PartnerDesk>().Service<SharedRecords>().Service<OwnDebts>().Service<Disclosures>()
        .Service<IMovedIssuers, MovedIssuers>().VisitStep<IssuerNames>()
        .DeletedAfter(TimeSpan.Zero, (db, now) => db.RecordNotes.Where(row => row.EndsAt <= now))
        .DeletedWithAccount((db, user) => db.RecordNotes.Where(row => row.UserId == user))
        .Carried(RecordNotes.Carry)
        .Travels(Fate.Stays, "partners").Travels(Fate.GoesBack, "record_notes")
        .Table<PartnerRow>("partners", TableOwner.Organization, table =>
            table.HasKey(row => new { row.TenantId, row.Did }))
        .Table<IssuerNameRow>("network_issuer_names", TableOwner.Nobody, table => table.HasKey(row => row.Web))
        .Table<RecordNoteRow>("record_notes", TableOwner.Organization, table => table.HasIndex(row => row.UserId));
}

/// <summary>A partner of an organization. A former one keeps its row, because borrowers' records name it.</summary>
internal sealed class PartnerRow
{
    public required string TenantId { get; init; }

    public required string Did { get; init; }

    public string Name { get; set; } = "";

    /// <summary>The did:web under which it is trusted too.</summary>
    public string? Web { get; set; }

    /// <summary>The kinds of its credentials that are trusted, with spaces between them.</summary>
    public string Categories { get; set; } = "";

    public bool IsRemoved { get; set; }

    public long RecordQuestions { get; set; }

    public long DebtQuestions { get; set; }
}

/// <summary>One of the <see cref="RecordNotes"/>.</summary>
internal sealed class RecordNoteRow
{
    public required string Id { get; init; }

    public required string TenantId { get; init; }

    public required string UserId { get; init; }

    public required string Kind { get; init; }

    public string Box { get; set; } = "";

    public DateTimeOffset? EndsAt { get; set; }
}

internal static class PartnerTables
{
    extension(AccountsDb db)
    {
        public DbSet<PartnerRow> Partners => db.Set<PartnerRow>();

        public DbSet<IssuerNameRow> IssuerNames => db.Set<IssuerNameRow>();

        public DbSet<RecordNoteRow> RecordNotes => db.Set<RecordNoteRow>();
    }
}
