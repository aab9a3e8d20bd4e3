using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Rails.Watching;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Spending;

/// <summary>By what a payout from a wallet is found. It is written before the order; the facts are in the events.
/// </summary>
internal sealed class PayoutRow
{
    public required string TenantId { get; init; }
    public required string Key { get; init; }
    public required string Provider { get; init; }

    /// <summary>The same for payouts of which only one should pay: a loan and direction, or an intent and kind.
    /// </summary>
    public required string Debt { get; init; }

    /// <summary>A keyed hash.</summary>
    public required string Target { get; init; }
    public required DateTimeOffset At { get; init; }

    /// <summary>Its coins and proofs, and the target of a transfer, each followed by a space.</summary>
    public string Marks { get; set; } = "";

    /// <summary>Whether each round looks at it.</summary>
    public bool IsListed { get; set; }
    public DateTimeOffset ChangedAt { get; set; }

    /// <summary>The last code with which its rail has not taken it.</summary>
    public string? Why { get; set; }

    public EntityId Entity() => WalletPayout.IdOf(new(TenantId), new(Key));
}

/// <summary>Money that has left a wallet, as its rail last showed it, and what explains it.</summary>
internal sealed class SpendRow
{
    public required string TenantId { get; init; }
    public required string Provider { get; init; }
    public required string Proof { get; init; }
    public required DateTimeOffset At { get; init; }

    /// <summary>A keyed hash; empty if the rail names none.</summary>
    public string Target { get; set; } = "";
    public string Token { get; set; } = TokenAmount.Bitcoin;
    public string Units { get; set; } = "0";
    public int Digits { get; set; }

    /// <summary>With spaces between them.</summary>
    public string Inputs { get; set; } = "";
    public long FeeSat { get; set; }
    public int Confirmations { get; set; }
    public bool IsGone { get; set; }
    public DateTimeOffset ChangedAt { get; set; }
    public SpendOrigin Origin { get; set; }

    /// <summary>The proof under which the same payment counts. This row is then gone.</summary>
    public string? CopyOf { get; set; }

    /// <summary>Whether it has changed since payouts last heard of it.</summary>
    public bool IsNew { get; set; }
    public SpendState State { get; set; }
    public string? PayoutKey { get; set; }

    /// <summary>A <see cref="BookedFee"/> as JSON; null while the accounts have none for it.</summary>
    public string? Fee { get; set; }
    public long Version { get; set; }

    public void Reopen() => (IsNew, Version) = (true, Version + 1);

    /// <summary>True if no rail has shown it: it stands for what a restored node cannot see.</summary>
    public bool IsStandIn() => Proof.StartsWith(SpendingHolds.Unread, StringComparison.Ordinal);

    public TokenAmount Tokens() => new(Token, Units, Digits);

    public string[] Coins() => Inputs.Split(' ', StringSplitOptions.RemoveEmptyEntries);
}

/// <summary>What explains a spend. Its number is stored.</summary>
internal enum SpendState
{
    /// <summary>It was not looked at yet, or is gone.</summary>
    None,
    Unknown,
    OfPayout,

    /// <summary>Admins have entered it by hand, or it has only moved coins within the wallet.</summary>
    InBooks,
    Dismissed,
}

/// <summary>A fee as the accounts have it. It is valued once.</summary>
internal sealed record BookedFee(PaymentRail Rail, Money Amount, DateOnly On, ProjectKey? ProjectKey);

internal static class SpendingTables
{
    extension(AccountsDb db)
    {
        public DbSet<PayoutRow> WalletPayouts => db.Set<PayoutRow>();
        public DbSet<SpendRow> Spends => db.Set<SpendRow>();
    }
}
