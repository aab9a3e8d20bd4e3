using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.MemberFiles;

/// <summary>Members' files and their attachments.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0245_MemberFiles")]
internal sealed class FileMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("member_files", columns: table => new
        {
            Id = table.Column<string>(),
            TenantId = table.Column<string>(),
            UserId = table.Column<string>(),
            IdHash = table.Column<string>(nullable: true),
            RetainedUntil = table.Column<DateOnly>(nullable: true),
            DueAt = table.Column<long>(nullable: true),
            DataKeyId = table.Column<string>(),
            Version = table.Column<long>(),
            Box = table.Column<string>(),
        }, constraints: table => table.PrimaryKey("PK_member_files", row => row.Id));
        migrationBuilder.CreateIndex(
            "IX_member_files_TenantId_IdHash", "member_files", ["TenantId", "IdHash"], unique: true);
        migrationBuilder.CreateIndex("IX_member_files_DueAt", "member_files", "DueAt");
        migrationBuilder.CreateTable("attachments", columns: table => new
        {
            Id = table.Column<string>(),
            TenantId = table.Column<string>(),
            FileId = table.Column<string>(),
            Bytes = table.Column<long>(),
            Content = table.Column<byte[]>(),
        }, constraints: table => table.PrimaryKey("PK_attachments", row => row.Id));
        migrationBuilder.CreateIndex("IX_attachments_FileId", "attachments", "FileId");
        migrationBuilder.CreateIndex("IX_attachments_TenantId_Bytes", "attachments", ["TenantId", "Bytes"]);
    }
}
