using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Store.Migrations;

/// <summary>What an organization's own list says of its members, and by which number it knows them.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0014_Membership")]
internal sealed class MembershipMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<byte[]>("Membership", "users", nullable: true);
        migrationBuilder.AddColumn<string>("MemberNumberHash", "users", nullable: true);
        migrationBuilder.CreateIndex("IX_users_MemberNumberHash", "users", "MemberNumberHash", unique: true);
    }
}
