using Growr.Features.Rails.Spending;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>What a wallet's codes mean for the office, and what to do.</summary>
internal static class NwcAdvice
{
    public const string NotAllowed =
        "The Lightning connection does not allow payments. Allow them in the wallet, or connect another.";

    private const string TooMany = "The Lightning wallet gets too many requests. The node waits, and then tries again.";

    /// <summary>For a call that moves no money.</summary>
    public static Phrase ForCall(NwcAnswer answer) => answer.Error switch
    {
        NwcAnswer.NoAnswer =>
            "The Lightning wallet does not answer. It may be off or locked, or its connection was deleted.",
        NwcAnswer.RateLimited => TooMany,
        NwcAnswer.RelayRefused => (Phrase)
            $"The wallet's relay refuses requests ({answer.Reason}). Check the node's clock, or use another relay.",
        "RESTRICTED" => (Phrase)
            $"The Lightning connection lacks a permission ({answer.Error}). Let it make, look up and list invoices.",
        var code => (Phrase)
            $"The Lightning wallet answers with the error {code ?? NwcAnswer.Unreadable}. Check its connection.",
    };

    public static string? ForPayout(string code) => code switch
    {
        NwcAnswer.NotFound or NwcAnswer.Unreadable or InvoiceNews.WrongPreimage => null,
        "INSUFFICIENT_BALANCE" =>
            "The Lightning wallet has too little money for a payout. Top it up, or stop the payout.",
        "QUOTA_EXCEEDED" =>
            "The Lightning connection has used up its budget. Raise the budget in the wallet, or stop the payout.",
        "RESTRICTED" or "UNAUTHORIZED" or "NOT_IMPLEMENTED" => NotAllowed,
        NwcAnswer.RateLimited => TooMany,
        NwcAnswer.RelayRefused =>
            "The wallet's relay has refused a payout. Check the node's clock, and do not pay in another way yet.",
        NwcAnswer.NoAnswer =>
            "The Lightning wallet has not answered a payout. Check that it is on, and do not pay in another way yet.",
        _ => "The Lightning wallet says that it could not pay. Check its history before you stop the payout.",
    };
}
