using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Network.Remote;

/// <summary>The investments that persons have handed over to funds.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0125_Holders")]
internal sealed class HoldersMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.CreateTable("remote_hand_overs", columns: table => new
        {
            HolderId = table.Column<string>(),
            TenantId = table.Column<string>(),
            By = table.Column<string>(),
            At = table.Column<long>(),
            IsDone = table.Column<bool>(),
        }, constraints: table => table.PrimaryKey("PK_remote_hand_overs", row => row.HolderId));
}
