using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Payments;

/// <summary>A repayment that was entered while the date was in doubt. Its ID is the payment's key.</summary>
internal sealed class UndatedRow
{
    public required string Id { get; init; }
    public required string TenantId { get; init; }

    /// <summary>The number of the day that the doubted clock showed.</summary>
    public int ClockDay { get; init; }

    /// <summary>The same by the node's own time, which lacks the time for which it was off.</summary>
    public int NodeDay { get; init; }

    /// <summary>The day of the entry, by the clock that has turned out to be believable.</summary>
    public DateOnly EnteredOn(DateOnly today) => ClockDay <= today.DayNumber ? DateOnly.FromDayNumber(ClockDay)
        : today.DayNumber - NodeDay is >= 0 and <= DaysOffMax ? DateOnly.FromDayNumber(NodeDay)
        : today;

    private const int DaysOffMax = 31;
}

[DbContext(typeof(AccountsDb))]
[Migration("0097_UndatedRepayments")]
internal sealed class UndatedMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.CreateTable("undated_repayments", columns: table => new
        {
            Id = table.Column<string>(),
            TenantId = table.Column<string>(),
            ClockDay = table.Column<int>(),
            NodeDay = table.Column<int>(),
        }, constraints: table => table.PrimaryKey("PK_undated_repayments", row => row.Id));
}
