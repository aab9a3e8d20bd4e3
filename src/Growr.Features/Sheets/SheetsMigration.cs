using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Sheets;

/// <summary>Groups with their members, the index of collection sheets, and the members to visit.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0140_Sheets")]
internal sealed class SheetsMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("groups", columns: table => new
        {
            TenantId = table.Column<string>(),
            Id = table.Column<string>(),
            Name = table.Column<string>(),
            AgentId = table.Column<string>(nullable: true),
        }, constraints: table => table.PrimaryKey("PK_groups", row => new { row.TenantId, row.Id }));
        migrationBuilder.CreateTable("group_members", columns: table => new
        {
            UserId = table.Column<string>(),
            TenantId = table.Column<string>(),
            GroupId = table.Column<string>(),
        }, constraints: table => table.PrimaryKey("PK_group_members", row => row.UserId));
        migrationBuilder.CreateIndex("IX_group_members_TenantId_GroupId", "group_members", ["TenantId", "GroupId"]);
        migrationBuilder.CreateTable("sheets", columns: table => new
        {
            Id = table.Column<string>(),
            TenantId = table.Column<string>(),
            GroupId = table.Column<string>(),
            AgentId = table.Column<string>(),
            Day = table.Column<int>(),
            OpenedAt = table.Column<long>(),
            ChangedAt = table.Column<long>(),
            Status = table.Column<string>(),
            IsSettled = table.Column<bool>(),
            Told = table.Column<string>(),
            Version = table.Column<long>(),
        }, constraints: table => table.PrimaryKey("PK_sheets", row => row.Id));
        migrationBuilder.CreateIndex("IX_sheets_TenantId_IsSettled", "sheets", ["TenantId", "IsSettled"]);
        migrationBuilder.CreateTable("member_visits", columns: table => new
        {
            Id = table.Column<string>(),
            TenantId = table.Column<string>(),
            UserId = table.Column<string>(),
            AgentId = table.Column<string>(),
            SheetId = table.Column<string>(),
            Day = table.Column<int>(),
            IsShort = table.Column<bool>(),
            TextedFrom = table.Column<long>(nullable: true),
            At = table.Column<long>(),
        }, constraints: table => table.PrimaryKey("PK_member_visits", row => row.Id));
        migrationBuilder.CreateIndex("IX_member_visits_TenantId", "member_visits", "TenantId");
    }
}
