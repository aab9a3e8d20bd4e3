using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Accounts;

/// <summary>When others could sign in to an account, and the times of the proposals that had none.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0201_SetUpPeriods")]
internal sealed class SetUpPeriodMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<long>("SetUpAt", "users", nullable: true);
        migrationBuilder.AddColumn<string>("FormerSetUps", "users", nullable: true);
        migrationBuilder.AddColumn<string>("ResetBy", "users", nullable: true);
        migrationBuilder.AddColumn<long>("ResetAt", "users", nullable: true);
        migrationBuilder.AddColumn<long>("ProposedAt", "provision_proposals", nullable: true);
        migrationBuilder.AddColumn<long>("ProposedAt", "remote_proposals", nullable: true);
        migrationBuilder.AddColumn<long>("DismissedAt", "wallet_spends", nullable: true);
    }
}
