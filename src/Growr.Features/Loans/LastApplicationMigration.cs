using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Loans;

/// <summary>A borrower's last application in each project.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0077_LastApplication")]
internal sealed class LastApplicationMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.AddColumn<string>("LastApplication", "subjects", nullable: true);
}
