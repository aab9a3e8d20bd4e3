using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Sheets;

[DbContext(typeof(AccountsDb))]
[Migration("0251_Pledges")]
internal sealed class PledgesMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<string>("PledgeTotal", "groups", nullable: true);
        migrationBuilder.AddColumn<string>("Pledge", "group_members", nullable: true);
    }
}
