using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Network.Partners;

[DbContext(typeof(AccountsDb))]
[Migration("0285_IssuerNames")]
internal sealed class IssuerNamesMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.CreateTable("network_issuer_names",
            columns: table => new
            {
                Web = table.Column<string>(),
                Did = table.Column<string>(),
                NodeDid = table.Column<string>(),
            },
            constraints: table => table.PrimaryKey("PK_network_issuer_names", row => row.Web));
}
