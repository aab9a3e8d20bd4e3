using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Network.Watching;

/// <summary>What counts the copies of an organization by the year.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0217_CopiedYears")]
internal sealed class CopiedYearMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<int>("CopiedYear", "watched_readings", defaultValue: 0);
        migrationBuilder.AddColumn<long>("EarlierBytes", "watched_readings", defaultValue: 0L);
    }
}
