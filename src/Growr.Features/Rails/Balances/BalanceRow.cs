using System.Numerics;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Balances;

/// <summary>The last balance of one token on one rail, with its <see cref="BalanceCheck"/>. Amounts are in units.
/// </summary>
internal sealed class BalanceRow
{
    public required string TenantId { get; init; }
    public required string Provider { get; init; }
    public required string Token { get; init; }
    public required int Digits { get; init; }

    /// <summary>Changes when a wallet is added or read again. The next reading is then a new baseline.</summary>
    public string Basis { get; set; } = "";

    public DateTimeOffset ReadAt { get; set; }
    public string Balance { get; set; } = "0";
    public string Least { get; set; } = "0";
    public string Most { get; set; } = "0";
    public string Rounding { get; set; } = "0";
    public string Fees { get; set; } = "0";
    public string Shortfall { get; set; } = "0";
    public string Surplus { get; set; } = "0";
    public bool IsInDoubt { get; set; }

    /// <inheritdoc cref="BalanceCheck.HasPayoutsBack"/>
    public bool HasPayoutsBack { get; set; }

    /// <summary>How many readings have found a difference.</summary>
    public int Revision { get; set; }

    public long Version { get; set; }

    public void Note(string basis, BalanceReading reading)
    {
        var (balance, at, before, after, listedLate) = reading;
        var read = BalanceCheck.Of(balance, before, after);
        var last = new BalanceCheck(Number(Least), Number(Most), Number(Rounding))
        {
            Fees = Number(Fees),
            Shortfall = Number(Shortfall),
            Surplus = Number(Surplus),
            IsInDoubt = IsInDoubt,
        };
        HasPayoutsBack = basis == Basis && last.HasPayoutsBack(balance, before, after);
        if (basis == Basis)
            last = last.Explained(listedLate, read);
        var next = basis == Basis ? last.After(read) : last.From(read);
        if (next.Shortfall + next.Surplus > last.Shortfall + last.Surplus)
            Revision++;
        (Least, Most, Rounding, Fees) = ($"{next.Least}", $"{next.Most}", $"{next.Rounding}", $"{next.Fees}");
        (Shortfall, Surplus, IsInDoubt) = ($"{next.Shortfall}", $"{next.Surplus}", next.IsInDoubt);
        (Basis, Balance, ReadAt, Version) = (basis, $"{balance}", at, Version + 1);
    }

    public static BigInteger Number(string units) => BigInteger.Parse(units, provider: null);
}

internal static class BalanceTables
{
    extension(AccountsDb db)
    {
        public DbSet<BalanceRow> Balances => db.Set<BalanceRow>();

        public IQueryable<BalanceRow> BalancesOf(TenantId tenant, string provider) =>
            db.Balances.Where(row => row.TenantId == tenant.Value && row.Provider == provider);

        /// <summary>Adds the row if there is none.</summary>
        public async Task<BalanceRow> BalanceAsync(TenantId tenant, string provider, string token, int digits) =>
            await db.Balances.FindAsync(tenant.Value, provider, token) ?? db.Balances.Add(
                new() { TenantId = tenant.Value, Provider = provider, Token = token, Digits = digits }).Entity;
    }
}
