using Growr.Actors.Rails;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Paying;

/// <summary>A network on which your organization's wallet takes repayments.</summary>
/// <param name="Provider">Its name for `announcePayment`, such as BITCOIN.</param>
/// <param name="Title">What people call it.</param>
/// <param name="Tokens">What can be paid; the first is the default.</param>
public sealed record WalletWay(string Provider, string Title, IReadOnlyList<string> Tokens);

/// <summary>What a payer is asked to send now.</summary>
/// <param name="Amount">What it counts as, in the project's currency.</param>
/// <param name="Network">Where it can be sent, as people call it.</param>
/// <param name="PayTo">It can have both an address and an invoice. Its `uri` then has both (BIP-321).</param>
public sealed record PayQuote(Money Amount, string Network, PayToView PayTo)
{
    internal static PayQuote Of(IWatchedRail kind, GivenPlace given) =>
        new(given.Quote!.Amount, kind.Title, PayToView.Of(kind, given));

    /// <summary>An invoice and an address with the same rate and end, as one.</summary>
    internal static PayQuote Join(PayQuote invoice, PayQuote address) => new(
        address.Amount, $"{address.Network} / {invoice.Network}", address.PayTo with
        {
            Invoice = invoice.PayTo.Invoice,
            Uri = address.PayTo.Uri is { } link ? $"{link}&lightning={invoice.PayTo.Invoice}" : null,
        });
}

/// <summary>A payment on a chain or by Lightning, as its payer sees it.</summary>
/// <param name="Token">What came.</param>
/// <param name="State">How far it has come.</param>
/// <param name="Confirmations">Its confirmations, up to those needed.</param>
/// <param name="ConfirmationsNeeded">From how many it counts.</param>
public sealed record SeenPayment(TokenAmount Token, SeenState State, int Confirmations, int ConfirmationsNeeded)
{
    /// <summary>What it counts as; null unless it counts.</summary>
    public Money? Amount { get; init; }

    /// <summary>The proof of capital; null for a repayment.</summary>
    public string? Proof { get; init; }

    /// <summary>Capital in a block explorer; null for a repayment, and if the operator has named none.</summary>
    public string? ProofUrl { get; init; }

    /// <summary>The entry that has its receipt; null unless it counts as capital.</summary>
    public FundingKey? FundingKey { get; init; }

    internal static SeenPayment Of(ArrivedMoney money) =>
        new(money.Token!, StateOf(money), money.Confirmations!.Value, money.ConfirmationsNeeded!.Value)
        {
            Amount = money.IsCounted ? money.Amount : null,
        };

    private static SeenState StateOf(ArrivedMoney money) => money.IsCounted ? SeenState.Counted : money.Status switch
    {
        ArrivalStatus.Confirming or ArrivalStatus.Seen or ArrivalStatus.Booking => SeenState.Seen,
        ArrivalStatus.Gone or ArrivalStatus.TakenBack => SeenState.Gone,
        _ => SeenState.WithOffice,
    };
}

/// <summary>A repayment that anybody with its code can make. It names no person and no loan.</summary>
/// <param name="Code">The secret of the page /pay/CODE.</param>
/// <param name="Organization">Name of the organization that is paid.</param>
/// <param name="TimeZone">Its time zone.</param>
/// <param name="Amount">What is asked for.</param>
/// <param name="Ways">Empty once money was seen, after 7 days, and when the loan no longer takes this amount.</param>
/// <param name="Quote">What to send now; null until `quotePayLink`, and when it no longer holds.</param>
/// <param name="WasQuoted">True once it has had a quote.</param>
/// <param name="Payments">What came to its addresses and invoices, newest first.</param>
public sealed record PayLink(
    string Code, string Organization, string TimeZone, Money Amount, IReadOnlyList<WalletWay> Ways, PayQuote? Quote,
    bool WasQuoted, IReadOnlyList<SeenPayment> Payments)
{
    public override string ToString() => "link for a repayment";
}

/// <summary>How far a signed contract is paid, where the lender's node finds the money itself.</summary>
/// <param name="Left">What does not count yet; zero if the contract takes no money.</param>
/// <param name="Quote">The newest announcement, until it runs out or money is seen; otherwise null.</param>
/// <param name="Payments">The latest payments, newest first.</param>
public sealed record FundingProgress(Money Left, PayQuote? Quote, IReadOnlyList<SeenPayment> Payments);
