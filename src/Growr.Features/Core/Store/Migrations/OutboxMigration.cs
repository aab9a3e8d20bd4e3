using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Store.Migrations;

/// <summary>Invitations that are still to be sent.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0002_Outbox")]
internal sealed class OutboxMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("dispatches",
            columns: table => new
            {
                UserId = table.Column<string>(),
                Command = table.Column<string>(),
                FromTenant = table.Column<string>(),
                Channel = table.Column<string>(),
                Tries = table.Column<int>(),
                DueAt = table.Column<long>(),
                Version = table.Column<long>(),
            },
            constraints: table => table.PrimaryKey("PK_dispatches", row => row.UserId));
        migrationBuilder.CreateIndex("IX_dispatches_DueAt", "dispatches", "DueAt");
    }
}
