using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Accounts;

/// <summary>The access token that came with a refresh token.</summary>
[DbContext(typeof(AccountsDb))]
[Migration(Name)]
internal sealed class AccessTokenMigration : Migration
{
    public const string Name = "0024_AccessToken";

    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<string>("AccessHash", "refresh_tokens", nullable: true);
        migrationBuilder.AddColumn<long>("AccessEndsAt", "refresh_tokens", nullable: true);
        migrationBuilder.AddColumn<long>("AccessUsedAt", "refresh_tokens", nullable: true);
        migrationBuilder.AddColumn<bool>("IsAccessLimited", "refresh_tokens", nullable: true);
    }
}
