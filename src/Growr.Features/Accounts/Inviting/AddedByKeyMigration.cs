using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Accounts;

/// <summary>Which borrowers an API key has invited.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0179_AddedByKey")]
internal sealed class AddedByKeyMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.AddColumn<bool>("IsAddedByKey", "users", defaultValue: false);
}
