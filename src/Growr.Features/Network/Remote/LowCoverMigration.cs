using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Network.Remote;

/// <summary>For how long the senior cover of an investment's project has been too low.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0214_LowCover")]
internal sealed class LowCoverMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<DateOnly>("CoverLowSince", "remote_intents", nullable: true);
        migrationBuilder.AddColumn<int>("CoverEarlierDays", "remote_intents", defaultValue: 0);
        migrationBuilder.AddColumn<DateOnly>("CoverRecoveredOn", "remote_intents", nullable: true);
    }
}
