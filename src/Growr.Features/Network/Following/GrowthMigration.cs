using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Network.Following;

/// <summary>When the copy of a book last grew.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0156_FollowedGrowth")]
internal sealed class GrowthMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.AddColumn<long>("GrewAt", "followed_books", nullable: true);
}
