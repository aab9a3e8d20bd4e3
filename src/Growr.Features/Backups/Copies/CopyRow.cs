using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Backups;

/// <summary>Where an organization's copies go, and what has become of them.</summary>
internal sealed class CopyRow : ISealedRow
{
    public const string Table = "organization_backups";

    public required string TenantId { get; init; }

    /// <summary>
    /// Takes the node's place in the names of the files. It is random, so a former host that returns can neither thin
    /// out nor hide the copies of the present one.
    /// </summary>
    public required string Id { get; init; }

    /// <summary>The encrypted <see cref="CopyDestination"/>.</summary>
    public byte[] Destination { get; set; } = [];

    /// <inheritdoc cref="BackupRow.Requests"/>
    public long Requests { get; set; }

    /// <inheritdoc cref="BackupRow.State"/>
    public string State { get; set; } = "{}";
}

[DbContext(typeof(AccountsDb))]
[Migration("0188_OrganizationBackups")]
internal sealed class CopyMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.CreateTable("organization_backups", columns: table => new
        {
            TenantId = table.Column<string>(),
            Id = table.Column<string>(),
            Destination = table.Column<byte[]>(),
            Requests = table.Column<long>(),
            State = table.Column<string>(),
        }, constraints: table => table.PrimaryKey("PK_organization_backups", row => row.TenantId));
}
