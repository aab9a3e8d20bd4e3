using Growr.Actors.Payments;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Notifications;
using Growr.Features.Payments;
using Growr.Features.Tenancy;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Sheets;

/// <summary>Groups, the collection sheets of their meetings, and the checks on the agents who take the cash.</summary>
internal sealed class SheetsFeature : IFeature
{
    // Only sheets work offline, because payouts and applications need the node's checks. sheets.js stores and sends an
    // ordinary form, which needs no app and no second calculation of loans. It keeps amounts in IndexedDB, because a
    // killed browser loses its last writes to localStorage. Clear-Site-Data would delete them, so no page sends it.

    public void AddTo(NodeBuilder node) => node
        .Entity<Sheet, ISheetCommand, ISheetEvent>(Sheet.Kind).Messages(SheetWire.Types)
        .Service<Groups>().Service<SheetIndex>().Service<MemberVisits>().Service<IMeetingCalendar, MeetingDays>()
        .Service<IEntryGuard, SheetGuard>().Service<IReminderHold, SheetReminderHold>()
        .Service<IAssignmentFollower, GroupTransfers>().Made<ITypedCash>(running => running.Get<SheetIndex>())
        .Service<Pledges>().Made<IPledges>(running => running.Get<Pledges>())
        .Service<IGuaranteeRoom, PledgeRoom>()
        .Service<ICashLimit, AgentCashLimit>().Job<SheetJob>().Add(MeetingProposal.Kind).Add(GroupPauseProposal.Kind)
        .Carried(OpenSheet.Carry)
        .Travels(Fate.GoesBack, "groups", "sheets", "member_visits").Events(Fate.GoesBack, Sheet.Kind)
        .Travels(Fate.Split(Pledges.CarryOver), "group_members")
        .Table<GroupRow>("groups", TableOwner.Organization, table => table.HasKey(row => new { row.TenantId, row.Id }))
        .Table<GroupMemberRow>("group_members", TableOwner.Organization, table =>
        {
            table.HasKey(row => row.UserId);
            table.HasIndex(row => new { row.TenantId, row.GroupId });
        })
        .Table<SheetRow>("sheets", TableOwner.Organization, table =>
        {
            table.HasIndex(row => new { row.TenantId, row.IsSettled });
            table.Property(row => row.Status).HasConversion<string>();
        })
        .Table<VisitRow>("member_visits", TableOwner.Organization, table => table.HasIndex(row => row.TenantId))
        .DeletedWithAccount((db, user) => db.GroupMembers.Where(row => row.UserId == user))
        .DeletedWithAccount((db, user) => db.Visits.Where(row => row.UserId == user))
        .DeletedAfter(TimeSpan.FromDays(365), (db, old) => db.Visits.Where(row => row.At < old))
        // The tables of a backup can be a moment ahead of its events.
        .AfterRestore("sheets", (tables, _) => tables.Run("""
            UPDATE sheets SET "IsSettled" = false WHERE "ChangedAt" > (SELECT max("ChangedAt") FROM sheets) - 3600000
            """))
        .Exported<GroupsFile>().Exported<VisitsFile>();
}

internal static class SheetTables
{
    extension(AccountsDb db)
    {
        public DbSet<GroupRow> Groups => db.Set<GroupRow>();
        public DbSet<GroupMemberRow> GroupMembers => db.Set<GroupMemberRow>();
        public DbSet<SheetRow> Sheets => db.Set<SheetRow>();
        public DbSet<VisitRow> Visits => db.Set<VisitRow>();
    }
}
