using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Notifications;

[DbContext(typeof(AccountsDb))]
[Migration("0270_TextCause")]
internal sealed class TextCauseMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.AddColumn<string>("CauseType", "texts", nullable: true);
}
