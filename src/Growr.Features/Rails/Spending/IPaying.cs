using Growr.Actors.Rails;

namespace Growr.Features.Rails.Spending;

/// <summary>
/// A connected wallet from which money can leave. With this interface alone, the office makes the transfer in its own
/// wallet and the watcher finds it. An adapter only translates, and does not throw when it gets no answer.
/// </summary>
internal interface IPaying
{
    /// <summary>The tokens that it can send, named as in its sightings. The first is the default.</summary>
    IReadOnlyList<string> Tokens { get; }

    /// <summary>A target as its sightings write it; null if it cannot pay there, such as on another network.</summary>
    string? TargetOf(string typed);
}

/// <summary>A wallet of coins: the node makes a PSBT, the office signs it, and the watcher finds it.</summary>
internal interface IPayingBySignature : IPaying
{
    /// <summary>Makes a replaceable PSBT that pays exactly the units to the target. Nothing leaves.</summary>
    Task<Answer<Prepared>> PrepareAsync(SpendWish wish, CancellationToken stop);

    /// <summary>Refuses what has other inputs or outputs than the prepared PSBT, or lacks a valid signature.</summary>
    /// <param name="prepared">The <see cref="Prepared.Text"/>.</param>
    /// <param name="signed">What the office has handed in: Base64 or hex.</param>
    /// <returns>The finished transaction, for <see cref="BroadcastAsync"/>.</returns>
    Answer<string> Finish(string prepared, string signed);

    /// <summary>Hands a finished transaction to the network. It may be repeated, and no answer means failed.</summary>
    /// <returns>Null if the network has it; otherwise a code for the reason, at most 60 characters.</returns>
    Task<string?> BroadcastAsync(string finished, CancellationToken stop);

    /// <summary>Whether a PSBT that was made before a block could still be mined, by the coins that are left.</summary>
    /// <param name="height">Of that block. Later coins do not count.</param>
    /// <param name="tipHeight">The last block that was read.</param>
    Task<bool> HasCoinsFromAsync(long height, long tipHeight);
}

/// <summary>A hot wallet, which pays an invoice when the node asks.</summary>
internal interface IPayingByInvoice : IPaying
{
    /// <summary>The most that one payout may be, in satoshi; 0 unless it is set.</summary>
    long PayoutsUpTo { get; }

    /// <summary>The most that may leave in 24 hours, in satoshi; 0 unless it is set.</summary>
    long PayoutsPerDay { get; }

    /// <summary>Gets an invoice of the target, and checks its amount, network and expiry. Nothing leaves.</summary>
    Task<Answer<Prepared>> PrepareAsync(SpendWish wish, CancellationToken stop);

    /// <summary>Signs a new request to pay an invoice. Nothing leaves.</summary>
    string RequestFor(string invoice, long feeSatMax);

    /// <summary>Sends such a request unchanged. No error is <see cref="InvoiceState.Failed"/>.</summary>
    Task<InvoiceNews> PayAsync(string invoice, string request, CancellationToken stop);

    /// <summary>The answer to a request that came after <see cref="PayAsync"/> had ended; null if none has.</summary>
    Task<InvoiceNews?> LateAnswerAsync(string invoice, string request, CancellationToken stop) =>
        Task.FromResult<InvoiceNews?>(null);

    /// <summary>Asks what became of the payment of an invoice.</summary>
    Task<InvoiceNews> LookUpAsync(string invoice, CancellationToken stop);
}

/// <summary>What is to be prepared.</summary>
/// <param name="Target">From <see cref="IPaying.TargetOf"/>.</param>
/// <param name="Sat">What the target gets; the fee comes on top.</param>
internal sealed record SpendWish(string Target, long Sat)
{
    /// <summary>What the same PSBT pays besides, to different targets.</summary>
    public IReadOnlyList<(string Target, long Sat)> Others { get; init; } = [];

    public IReadOnlyList<(string Target, long Sat)> Outputs => [(Target, Sat), .. Others];

    public long TotalSat => Outputs.Sum(output => output.Sat);

    /// <summary>True for a refund to an investor, false for money to a borrower. Their coins are not mixed.</summary>
    public bool IsCapital { get; init; }

    /// <summary>In sat/vB; null for the chain node's estimate. Without one, refuse the field `feeRate`.</summary>
    public int? FeeRate { get; init; }

    /// <summary>Coins of other payouts, as txid:vout. They must not be chosen.</summary>
    public IReadOnlySet<string> Reserved { get; init; } = new HashSet<string>();

    /// <summary>
    /// An earlier PSBT, of which all inputs must be spent again, even if they are reserved or a waiting transaction
    /// spends them. More may be added. Its target and amount may differ.
    /// </summary>
    public string? Replaces { get; init; }

    /// <summary>Whether the fee must be enough above that of <see cref="Replaces"/> to displace it.</summary>
    public bool RaisesFee { get; init; }

    public override string ToString() => $"{Sat} sat";
}

/// <summary>What may be signed or paid, once it is stored.</summary>
/// <param name="Text">A PSBT in Base64, or an invoice.</param>
/// <param name="Proof">That of its sighting: txid:vout of the target's output, or the payment hash.</param>
internal sealed record Prepared(string Text, string Proof)
{
    /// <summary>The proofs of <see cref="SpendWish.Others"/>, in their order.</summary>
    public IReadOnlyList<string> OtherProofs { get; init; } = [];

    /// <summary>The coins of a PSBT, as txid:vout.</summary>
    public IReadOnlyList<string> Inputs { get; init; } = [];

    /// <summary>The miners' fee of a PSBT.</summary>
    public long FeeSat { get; init; }

    /// <summary>When an invoice expires.</summary>
    public DateTimeOffset? Until { get; init; }

    public override string ToString() => Proof;
}

/// <summary>A hot wallet's answer.</summary>
/// <param name="State">What it means.</param>
/// <param name="FeeSat">The routing fee of a payment, rounded up.</param>
/// <param name="At">When it was paid; null if the wallet does not say.</param>
/// <param name="Why">The wallet's code for an error, at most 60 characters. Never its free text.</param>
internal sealed record InvoiceNews(InvoiceState State, long FeeSat = 0, DateTimeOffset? At = null, string? Why = null)
{
    /// <summary>The reason of <see cref="InvoiceState.PaidWithoutProof"/>.</summary>
    public const string WrongPreimage = "WRONG_PREIMAGE";
}
