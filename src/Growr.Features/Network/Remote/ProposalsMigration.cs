using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Network.Remote;

/// <summary>The steps of funds that wait for a second admin, and the companies that invest as guests.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0126_FundProposals")]
internal sealed class ProposalsMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("remote_proposals", columns: table => new
        {
            IntentId = table.Column<string>(),
            TenantId = table.Column<string>(),
            Wish = table.Column<string>(),
            By = table.Column<string>(),
            Command = table.Column<string>(),
            IsOpen = table.Column<bool>(),
        }, constraints: table => table.PrimaryKey("PK_remote_proposals", row => row.IntentId));
        migrationBuilder.AddColumn<string>("Company", "guests", nullable: true);
    }
}
