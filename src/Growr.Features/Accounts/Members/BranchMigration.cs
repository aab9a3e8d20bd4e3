using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Accounts;

/// <summary>The branch of each person.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0300_Branch")]
internal sealed class BranchMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.AddColumn<int>("Branch", "users", defaultValue: 0);
}
