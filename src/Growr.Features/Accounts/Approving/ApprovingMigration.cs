using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Accounts.Approving;

/// <summary>The reasons of decisions that one admin made alone, and which admins also operate the node.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0060_Approving")]
internal sealed class ApprovingMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("sole_decisions", columns: table => new
        {
            Id = table.Column<string>(),
            TenantId = table.Column<string>(),
            Decision = table.Column<string>(),
            AdminId = table.Column<string>(),
            At = table.Column<long>(),
            LoanKey = table.Column<string>(nullable: true),
            Reason = table.Column<string>(),
            IsDone = table.Column<bool>(),
        }, constraints: table => table.PrimaryKey("PK_sole_decisions", row => row.Id));
        migrationBuilder.CreateIndex("IX_sole_decisions_TenantId", "sole_decisions", "TenantId");
        migrationBuilder.AddColumn<bool>("IsOperator", "users", defaultValue: false);
    }
}
