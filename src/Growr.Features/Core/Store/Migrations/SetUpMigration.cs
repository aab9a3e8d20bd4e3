using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Store.Migrations;

/// <summary>Who has set up an account of staff.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0018_SetUp")]
internal sealed class SetUpMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.AddColumn<string>("SetUpBy", "users", nullable: true);
}
