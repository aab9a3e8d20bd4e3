using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Accounts;

/// <summary>The hashes by which a list's erased members are recognized.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0312_FormerMembers")]
internal sealed class FormerMembersMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.CreateTable("former_members", columns: table => new
        {
            TenantId = table.Column<string>(),
            MemberId = table.Column<string>(),
            Hash = table.Column<string>(),
            IsErased = table.Column<bool>(),
        }, constraints: table =>
            table.PrimaryKey("PK_former_members", row => new { row.TenantId, row.MemberId, row.Hash }));
}
