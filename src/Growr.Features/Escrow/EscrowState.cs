using System.Collections.Immutable;
using Growr.Actors.Rails;
using Growr.Features.Investing;
using Growr.Features.Rails.Providers.Bitcoin;

namespace Growr.Features.Escrow;

/// <summary>One escrow: its terms, which never change, what the chain shows, and what is being signed. Pure.</summary>
internal sealed record EscrowState(EscrowTerms Terms, string Address, string Descriptor)
{
    public const int RefundBlocks = 4_320, AlarmBlocks = 3_500;

    // Anybody can send dust. It must neither fill the state nor raise an alarm.
    public const long DepositSatMin = 2_000, AlarmSatMin = 10_000;

    public ImmutableList<EscrowCoin> Coins { get; init; } = [];
    public ImmutableList<EscrowSpend> Spends { get; init; } = [];

    /// <summary>At most one of each kind.</summary>
    public ImmutableList<EscrowDraft> Drafts { get; init; } = [];

    /// <summary>What has all its signatures, newest first. It can be mined, whatever was prepared since.</summary>
    public ImmutableList<FinishedExit> Finished { get; init; } = [];

    /// <summary>The last news of a transaction replaces the earlier ones.</summary>
    public EscrowState With(SeenTransaction seen)
    {
        var (id, inputs, outputs, _) = seen.Transaction;
        var coins = Coins.RemoveAll(one => ChainTransaction.Split(one.Coin).Id == id);
        var spends = Spends.RemoveAll(one => one.By == id);
        var fate = seen.Transaction.IsPart ? EscrowFate.SpentUnseen
            : outputs.Any(one => one.Sat > 0 && one.Address != Terms.ClaimTo && one.Address != Terms.RefundTo)
                ? EscrowFate.SpentElsewhere
            : outputs.Any(one => one.Address == Terms.ClaimTo) ? EscrowFate.Claimed : EscrowFate.Refunded;
        return seen.IsGone ? this with { Coins = coins, Spends = spends } : this with
        {
            Coins = coins.AddRange(outputs.Where(one => one.Address == Address && one.Sat >= DepositSatMin)
                .Select(one => new EscrowCoin(one.Coin, one.Sat, seen.Height))),
            Spends = spends.AddRange(inputs.Where(one => one.Address == Address)
                .Select(one => new EscrowSpend(one.Coin, id, fate, seen.Height))),
        };
    }

    /// <summary>The same transaction keeps the signatures that it has, unless its worth has changed.</summary>
    public EscrowState With(EscrowDraft draft)
    {
        var same = Drafts.Find(one => one.Id == draft.Id && one.Value()?.Amount == draft.Value()?.Amount);
        var signed = same?.Signatures.SetItems(draft.Signatures) ?? draft.Signatures;
        var others = Drafts.RemoveAll(one => one.Kind == draft.Kind);
        return this with { Drafts = others.Add(draft with { Signatures = signed }) };
    }

    public EscrowState Finishing(EscrowDraft draft, string hex)
    {
        var all = Finished.RemoveAll(one => one.Id == draft.Id)
            .Insert(0, new(draft.Kind, draft.Id, hex, draft.Coins, draft.Value()));
        return this with { Finished = all.RemoveRange(all.Where(one => one.Kind == draft.Kind).Skip(FinishedMax)) };
    }

    /// <summary>What is finished, while no transaction on the network spends its deposits.</summary>
    public IEnumerable<FinishedExit> Unsent() =>
        Finished.Where(one => Holds(one.Coins) && !Spends.Exists(spend => one.Coins.Contains(spend.Coin)));

    /// <summary>The inputs of claims that can still be mined.</summary>
    public IEnumerable<(string Coin, string By)> WaitingClaims() =>
    [
        .. Spends.Where(one => one is { Fate: EscrowFate.Claimed, Height: null }).Select(one => (one.Coin, one.By)),
        .. Finished.Where(one => one.Kind == EscrowExit.Claim && Holds(one.Coins))
            .SelectMany(one => one.Coins.Select(coin => (coin, one.Id))),
    ];

    /// <summary>What a payment counts as, if it is a claim that was finished here or sent in time; else null.</summary>
    public ArrivalValue? ValueOf(string proof, DateTimeOffset sentAt) =>
        Finished.Find(one => proof == $"{one.Id}:0")?.Value
        ?? Drafts.Find(one => proof == $"{one.Id}:0" && one.Price?.IsValid(sentAt) == true)?.Value();

    /// <summary>Whether more than dust is here, or on its way in or out.</summary>
    public bool HasMoney() => Coins.Exists(one => one.Sat >= AlarmSatMin && SpendOf(one)?.Height is null);

    public EscrowSpend? SpendOf(EscrowCoin coin) =>
        Spends.Where(one => one.Coin == coin.Coin).MaxBy(one => one.Height ?? 0);

    /// <summary>Mined, and not spent in a block: a spend that waits can still be replaced.</summary>
    public List<EscrowCoin> Held() => [.. Coins.Where(one => one.Height is not null && SpendOf(one)?.Height is null)];

    public IEnumerable<ChainInput> HeldAt(int height) => Coins
        .Where(one => one.Height <= height && !(SpendOf(one)?.Height <= height))
        .Select(one => new ChainInput(one.Coin, Address));

    /// <summary>The block from which the alarm counts.</summary>
    public int? HeldSince() => Held().Where(one => one.Sat >= AlarmSatMin).Min(one => one.Height);

    public List<EscrowCoin> HeldFor(EscrowDraft draft) => Held().FindAll(one => draft.Coins.Contains(one.Coin));

    public bool IsOpen(EscrowDraft draft) => Holds(draft.Coins);

    public bool IsSent(EscrowDraft draft) => Spends.Exists(one => one.By == draft.Id);

    public override string ToString() => "escrow";

    private bool Holds(ImmutableArray<string> coins) => Held().Count(one => coins.Contains(one.Coin)) == coins.Length;

    // Of each kind. An investor can finish any number of refunds alone.
    private const int FinishedMax = 20;
}

/// <summary>A transaction as it is broadcast. Only a claim has a value.</summary>
internal sealed record FinishedExit(
    EscrowExit Kind, string Id, string Hex, ImmutableArray<string> Coins, ArrivalValue? Value);

/// <summary>The three keys, and the two addresses of the contract.</summary>
internal sealed record EscrowTerms(string Investor, string Office, string Arbiter, string ClaimTo, string RefundTo);

internal sealed record EscrowCoin(string Coin, long Sat, int? Height)
{
    public int Confirmations(int tip) => Math.Max(0, tip - Height + 1 ?? 0);

    /// <summary>At 0 the next block can have the refund (BIP-68).</summary>
    public int BlocksToRefund(int tip) => Math.Max(0, EscrowState.RefundBlocks - Confirmations(tip));
}

internal sealed record EscrowSpend(string Coin, string By, EscrowFate Fate, int? Height);

internal sealed record EscrowDraft(
    EscrowExit Kind, string Id, string Psbt, ImmutableArray<string> Coins, long ClaimSat, long RefundSat, long FeeSat)
{
    /// <summary>Checked, in hex, one for each input.</summary>
    public ImmutableDictionary<EscrowParty, string[]> Signatures { get; init; } =
        ImmutableDictionary<EscrowParty, string[]>.Empty;

    /// <summary>The command that made it.</summary>
    public string? Command { get; init; }

    /// <summary>Null for a refund.</summary>
    public EscrowPrice? Price { get; init; }

    public ArrivalValue? Value() => Price?.ValueOf(ClaimSat);

    public int SignaturesNeeded() => Kind == EscrowExit.Refund ? 1 : 2;
}
