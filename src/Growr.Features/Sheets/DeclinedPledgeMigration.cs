using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Sheets;

[DbContext(typeof(AccountsDb))]
[Migration("0271_DeclinedPledge")]
internal sealed class DeclinedPledgeMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.AddColumn<bool>("HasDeclined", "group_members", defaultValue: false);
}
