using Growr.Features.Core.Store;
using Growr.Features.Loans;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Guarantees;

/// <summary>
/// Who has ever pledged an item. Each borrower's loans seal its identifier under another key, so only this keyed hash
/// finds it among all members.
/// </summary>
internal sealed class CollateralRegister(AccountsStore store, AccountKeys keys, BorrowerTexts texts)
{
    public static string Bare(string? identifier) =>
        string.Concat((identifier ?? "").Where(char.IsLetterOrDigit)).ToUpperInvariant();

    /// <summary>Under this key of <see cref="ApplicantLocks"/>, two loans cannot both get an item.</summary>
    public static string LockOf(TenantId tenant) => $"collateral/{tenant}";

    public string HashOf(TenantId tenant, string identifier) => HashOf(keys.Of(tenant), tenant, identifier);

    public async Task<IEnumerable<ActorId>> PledgersAsync(string hash) =>
        await store.ReadAsync(new(Select, hash), row => new ActorId(row.GetString(0)));

    /// <summary>Every number that was ever pledged.</summary>
    /// <remarks>LIMIT: no hash finds a part of a number, so this opens all numbers of the organization.</remarks>
    public async Task<List<PledgedNumber>> NumbersAsync(TenantId tenant)
    {
        var rows = await store.ReadAsync(
            new(SelectAll, tenant.Value), row => (Pledger: new ActorId(row.GetString(0)), Box: row.GetString(1)));
        var numbers = new List<PledgedNumber>();
        foreach (var some in rows.Chunk(AtOnceMax))
            numbers.AddRange(await Task.WhenAll(some.Select(async row =>
                new PledgedNumber(row.Pledger, await texts.OpenedAsync(tenant, row.Box) ?? ""))));
        return numbers;
    }

    /// <summary>Runs before the loan hears of the item, so that no crash leaves a pledge that is not found.</summary>
    public Task NoteAsync(CollateralRow row) =>
        store.WriteAsync(new Sql(Insert, row.Hash, row.UserId, row.TenantId, row.Identifier));

    public static void Carry(Carrying carrying) => carrying.Rehash(
        CollateralRow.Table, nameof(CollateralRow.Hash),
        carrying.Rows<CollateralRow>().ToList()
            .Select(row => BorrowerTexts.Opened(carrying, row.Identifier)).OfType<string>(),
        (own, identifier) => HashOf(own, carrying.Tenant, identifier));

    private static string HashOf(OrganizationKeys keys, TenantId tenant, string identifier) =>
        keys.Lookup("collateral", $"{tenant}\0{Bare(identifier)}");

    private const int AtOnceMax = 16;

    private const string SelectAll = """SELECT "UserId", "Identifier" FROM collateral WHERE "TenantId" = @p1""";
    private const string Select = """SELECT "UserId" FROM collateral WHERE "Hash" = @p1""";

    private const string Insert = """
        INSERT INTO collateral ("Hash", "UserId", "TenantId", "Identifier") VALUES (@p1, @p2, @p3, @p4)
        ON CONFLICT DO NOTHING
        """;
}

/// <summary>Its identifier is empty after an erasure.</summary>
internal sealed record PledgedNumber(ActorId Pledger, string Identifier)
{
    public string Number { get; } = CollateralRegister.Bare(Identifier);

    public override string ToString() => $"a number of {Pledger}";
}

/// <summary>The identifier is sealed under the borrower's key. A move to another host hashes it again.</summary>
internal sealed record CollateralRow(string Hash, string UserId, string TenantId, string Identifier)
{
    public const string Table = "collateral";
}

[DbContext(typeof(AccountsDb))]
[Migration("0261_Collateral")]
internal sealed class CollateralMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.CreateTable("collateral", columns: table => new
        {
            Hash = table.Column<string>(),
            UserId = table.Column<string>(),
            TenantId = table.Column<string>(),
            Identifier = table.Column<string>(),
        }, constraints: table => table.PrimaryKey("PK_collateral", row => new { row.Hash, row.UserId }));
}
