using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Newcomers;

/// <summary>The logos and photos of lenders.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0260_LenderPictures")]
internal sealed class PicturesMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.CreateTable("lender_pictures", columns: table => new
        {
            TenantId = table.Column<string>(),
            Kind = table.Column<int>(),
            Hash = table.Column<string>(),
            Content = table.Column<byte[]>(),
        }, constraints: table => table.PrimaryKey("PK_lender_pictures", row => new { row.TenantId, row.Kind }));
}
