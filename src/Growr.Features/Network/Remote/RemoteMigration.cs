using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Network.Remote;

/// <summary>Investments in projects of other nodes.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0023_Remote")]
internal sealed class RemoteMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("remote_lenders", columns: table => new
        {
            OrganizationDid = table.Column<string>(),
            UserId = table.Column<string>(),
            HasBadAnswer = table.Column<bool>(),
            IsToldOfConflict = table.Column<bool>(),
        }, constraints: table => table.PrimaryKey("PK_remote_lenders", row => new { row.OrganizationDid, row.UserId }));
        migrationBuilder.CreateTable("remote_intents", columns: table => new
        {
            Id = table.Column<string>(),
            UserId = table.Column<string>(),
            OrganizationDid = table.Column<string>(),
            ProjectKey = table.Column<string>(),
            Project = table.Column<string>(),
            Currency = table.Column<string>(),
            CreatedAt = table.Column<long>(),
            HeardAt = table.Column<long>(nullable: true),
        }, constraints: table => table.PrimaryKey("PK_remote_intents", row => row.Id));
        migrationBuilder.CreateIndex("IX_remote_intents_UserId", "remote_intents", "UserId");
        migrationBuilder.CreateTable("remote_papers", columns: table => new
        {
            IntentId = table.Column<string>(),
            IsContract = table.Column<bool>(),
            Hash = table.Column<string>(),
            At = table.Column<long>(),
            Chars = table.Column<long>(),
            Box = table.Column<string>(),
        }, constraints: table =>
            table.PrimaryKey("PK_remote_papers", row => new { row.IntentId, row.IsContract, row.Hash }));
        migrationBuilder.CreateTable("remote_searches", columns: table => new
        {
            OrganizationDid = table.Column<string>(),
            AfterUser = table.Column<string>(),
        }, constraints: table => table.PrimaryKey("PK_remote_searches", row => row.OrganizationDid));
    }
}
