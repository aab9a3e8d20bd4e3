using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Store.Migrations;

/// <summary>Letters that hold no code.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0008_Notice")]
internal sealed class NoticeMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) => migrationBuilder.AddColumn<string>("Notice", "dispatches", nullable: true);
}
