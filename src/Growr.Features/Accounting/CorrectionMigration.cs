using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Accounting;

/// <summary>The rules of each closed month, and the day of a requested reversal.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0080_Corrections")]
internal sealed class CorrectionMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<string>("Rules", "closed_months", nullable: true);
        migrationBuilder.AddColumn<int>("ValueDay", "reversal_requests", nullable: true);
        migrationBuilder.AddColumn<bool>("IsCauseOpen", "reversal_requests", defaultValue: false);
    }
}
