using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Accounting;

/// <summary>The optional columns of each closed month's exports.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0305_MonthColumns")]
internal sealed class MonthColumnsMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.AddColumn<int>("Columns", "closed_months", nullable: true);
}
