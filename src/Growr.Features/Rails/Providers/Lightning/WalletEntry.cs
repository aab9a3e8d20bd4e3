using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Growr.Actors.Rails;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>An invoice or a payment as a wallet reports it, and how much of that can be believed.</summary>
internal sealed class WalletEntry(JsonElement json)
{
    /// <summary>The wallet's, or else that of the invoice; empty without both, as for a deposit on the chain.</summary>
    public string Hash { get; } = json.TextOf("payment_hash") is { Length: 64 } hex && hex.All(char.IsAsciiHexDigit)
        ? hex.ToLowerInvariant()
        : Bolt11.Read(json.TextOf("invoice"))?.Hash ?? "";

    public bool IsIn => json.TextOf("type") == "incoming";

    public bool IsOut => json.TextOf("type") == "outgoing";

    /// <summary>Older wallets have no state, and a preimage alone says nothing of a wallet's own invoice.</summary>
    public bool IsSettled => SaysSettled || ((State is null || HasOddState) && SettledAt is not null);

    /// <summary>A look-up needs this much, because LNbits gives a time of settlement to what has failed.</summary>
    public bool SaysSettled => State == "settled";

    public bool IsFailed => State == "failed";

    public DateTimeOffset? CreatedAt => json.TimeOf("created_at");

    public DateTimeOffset? SettledAt => json.TimeOf("settled_at");

    public string? Description => json.TextOf("description");

    public Bolt11? Invoice =>
        field ??= Bolt11.Read(json.TextOf("invoice")) is { } read && read.Hash == Hash ? read : null;

    /// <summary>Recognizes it in a list. Equal entries without a hash share it, and stored proofs follow from it.
    /// </summary>
    public string Id => Hash is ""
        ? Digest($"{IsIn}:{json.TextOf("payment_hash")}:{ListedAt?.ToUnixTimeSeconds()}:{SatLeaving("amount")}")
        : $"{IsIn}:{Hash}:{CreatedAt?.ToUnixTimeSeconds()}";

    public DateTimeOffset? ListedAt => CreatedAt ?? SettledAt;

    public Settlement Settlement => new(json.NumberOf("amount"), SettledAt);

    /// <summary>Rounded up; null if the wallet does not report it. Some write what leaves with a minus.</summary>
    public long? FeeSat => SatLeaving("fees_paid");

    /// <summary>The entries of one page; null if the answer is not a list.</summary>
    public static List<WalletEntry>? PageOf(NwcAnswer answer) =>
        answer.Result.Field("transactions") is { ValueKind: JsonValueKind.Array or JsonValueKind.Null } list
            ? [.. list.Objects().Select(one => new WalletEntry(one))]
            : null;

    public bool Proves(string hash) => Bolt11.IsPreimage(json.TextOf("preimage"), hash);

    /// <summary>A settled invoice, rounded down.</summary>
    public Sighting AsMoneyIn(DateTimeOffset now)
    {
        var (came, asked) = (json.NumberOf("amount"), Invoice?.Msat);
        var (said, feeMax) = (json.NumberOf("fees_paid") ?? 0, asked ?? came);
        // Alby Hub takes the millisatoshis of phoenixd's fee for satoshis.
        var kept = said > feeMax ? said / Bolt11.MsatPerSat : said;
        var fee = kept <= feeMax ? kept : 0;
        // Wallets differ in whether the amount is before or after their fee.
        if (came < asked)
            came += fee;
        var sat = (came >= Bolt11.MsatPerSat ? came : asked) / Bolt11.MsatPerSat ?? 0;
        return new(Hash, Hash, TokenAmount.Bitcoin, $"{sat}", 1)
        {
            At = PaidAt(now),
            FeeSat = Bolt11.SatRoundingUp(fee),
            IsUnsure = !Proves(Hash) || came is null or < Bolt11.MsatPerSat || fee != kept || HasOddState,
        };
    }

    /// <summary>A payment, rounded up. It has no confirmation until the wallet shows the preimage.</summary>
    public Sighting AsMoneyOut(DateTimeOffset now)
    {
        // Wallets differ in whether the amount includes the fee.
        var sat = Invoice?.Msat is { } msat ? Bolt11.SatRoundingUp(msat) : SatLeaving("amount") ?? 0;
        return new(Hash, "", TokenAmount.Bitcoin, $"{sat}", Proves(Hash) ? 1 : 0, IsOut: true)
        {
            At = PaidAt(now),
            FeeSat = FeeSat ?? 0,
            Origin = Hash is "" ? SpendOrigin.ListWithoutHash : SpendOrigin.ListWithHash,
        };
    }

    /// <summary>An entry without a hash. It matches no invoice and no payout, so it is listed for an admin.</summary>
    /// <param name="number">Counts the entries with the same <see cref="Id"/>.</param>
    /// <param name="now">The node's time.</param>
    public Sighting AsUnrecognized(int number, DateTimeOffset now)
    {
        var proof = Digest($"{Id}:{number}");
        return IsIn
            ? AsMoneyIn(now) with { Proof = proof, Place = proof }
            : AsMoneyOut(now) with { Proof = proof, Confirmations = IsSettled ? 1 : 0 };
    }

    /// <summary>What became of the payment with a hash. The wallet knows the preimages of its own invoices.</summary>
    public InvoiceNews AsNewsOf(string hash, DateTimeOffset now) =>
        !IsOut || Hash != hash ? new(InvoiceState.Unknown, Why: NwcAnswer.Unreadable)
        : Proves(hash) ? new(InvoiceState.Paid, FeeSat ?? 0, PaidAt(now))
        : IsFailed ? new(InvoiceState.Failed)
        : SaysSettled ? new(InvoiceState.PaidWithoutProof, Why: InvoiceNews.WrongPreimage)
        : State == "expired" ? new(InvoiceState.Expired)
        : State is null ? new(InvoiceState.Unknown)
        : new(InvoiceState.Pending);

    private string? State => json.TextOf("state")?.ToLowerInvariant();

    private bool HasOddState => State is not (null or "settled" or "pending" or "accepted" or "expired" or "failed");

    private DateTimeOffset? PaidAt(DateTimeOffset now) => SettledAt <= now ? SettledAt : null;

    private long? SatLeaving(string name) =>
        LightningJson.NumberIn(json.TextOf(name)?.TrimStart('-')) is { } msat ? Bolt11.SatRoundingUp(msat) : null;

    private static string Digest(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
}

/// <summary>The amount and the second by which an entry without a hash is matched with a paid invoice.</summary>
internal sealed record Settlement(long? Msat, DateTimeOffset? At);
