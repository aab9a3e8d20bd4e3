using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Registers;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.MemberFiles;

/// <summary>Members' files with their attachments, and what is retained of them after an erasure.</summary>
internal sealed class MemberFilesFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<IIdNumbers, FileStore>().Service<Attachments>().Service<IBorrowerData, RetainedFiles>()
        .Job<FileExpiry>()
        .Add(RetentionProposal.Kind)
        .Add(new ClosingStep(FileStore.CloseAsync))
        .Carried(FileStore.Carry)
        .Exported<ExportedMemberFiles>()
        .Travels(Fate.Split(RetainedFiles.CarryOver), FileRow.Table, AttachmentRow.Table)
        .Keys(Fate.GoesBack, FileRow.OwnKind).Keys(Fate.Stays, FileRow.RetainedKind)
        .Table<FileRow>(FileRow.Table, TableOwner.Organization, file =>
        {
            file.Property(row => row.Version).IsConcurrencyToken();
            file.HasIndex(row => new { row.TenantId, row.IdHash }).IsUnique();
            file.HasIndex(row => row.DueAt);
        })
        .Table<AttachmentRow>(AttachmentRow.Table, TableOwner.Organization, attachment =>
        {
            attachment.HasIndex(row => row.FileId);
            attachment.HasIndex(row => new { row.TenantId, row.Bytes });
        });
}

internal static class FileTables
{
    extension(AccountsDb db)
    {
        public DbSet<FileRow> Files => db.Set<FileRow>();

        public DbSet<AttachmentRow> Attachments => db.Set<AttachmentRow>();
    }
}
