using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Store.Migrations;

/// <summary>The address for a provider's reports that a former admin may know.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0018_Departure")]
internal sealed class DepartureMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.AddColumn<string>("ExposedAddressId", "rails", nullable: true);
}
