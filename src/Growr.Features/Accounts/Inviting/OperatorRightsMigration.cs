using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Accounts;

/// <summary>Which admin has the rights of an operator too.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0155_OperatorRights")]
internal sealed class OperatorRightsMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.AddColumn<bool>("HasOperatorRights", "users", defaultValue: false);
}
