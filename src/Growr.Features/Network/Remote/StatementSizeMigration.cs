using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Network.Remote;

/// <summary>What warns an investor before statements become too long.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0216_StatementSizes")]
internal sealed class StatementSizeMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.AddColumn<long>("StatementChars", "remote_intents", defaultValue: 0L);
}
