using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Payments;

/// <summary>Requests to take a payment back.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0035_ReversalRequests")]
internal sealed class ReversalMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("reversal_requests", columns: table => new
        {
            Id = table.Column<string>(),
            TenantId = table.Column<string>(),
            LoanKey = table.Column<string>(),
            AskedBy = table.Column<string>(),
            At = table.Column<long>(),
            Reason = table.Column<string>(),
            EnteredWrongly = table.Column<bool>(),
        }, constraints: table => table.PrimaryKey("PK_reversal_requests", row => row.Id));
        migrationBuilder.CreateIndex("IX_reversal_requests_TenantId", "reversal_requests", "TenantId");
    }
}
