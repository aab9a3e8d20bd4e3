namespace Growr.Features.Rails.Providers;

/// <summary>What a provider's code means for people. The names are stored.</summary>
internal enum RefusalCause
{
    Other,
    Keys,
    Password,
    Role,
    Passkey,
    NotAllowed,
    Inactive,
    Environment,
    Currency,
    CallbackHost,
    TooMany,
    Funds,
    NoList,
    OtherPayee,
    Recipient,
    Limit,
    Lost,
    Unclear,
    NoBalance,
}

internal static class RefusalCauses
{
    /// <summary>False for a cause that concerns one payout only.</summary>
    public static bool IsOfAccount(this RefusalCause cause) =>
        cause is not (RefusalCause.Recipient or RefusalCause.Limit or RefusalCause.Lost or RefusalCause.Unclear);

    /// <summary>What is wrong, and what to do.</summary>
    public static string Advice(this RefusalCause cause) => cause switch
    {
        RefusalCause.Keys =>
            "The provider does not accept the app's keys, or is down. Check the keys and connect again. A separate "
            + "account for payouts needs its own keys.",
        RefusalCause.Password =>
            "The API operator's password is wrong, expired or locked, so the node has stopped using it. Set a new "
            + "one in the M-Pesa portal, and connect again with its security credential.",
        RefusalCause.Role =>
            "The API operator is not allowed to do this for the short code. Give it the role in the M-Pesa portal, "
            + "or connect with that short code's own operator.",
        RefusalCause.Passkey =>
            "M-Pesa does not accept the passkey. Connect again with the passkey of this paybill, or without one.",
        RefusalCause.NotAllowed =>
            "The provider does not allow this. Ask it to list the node's outgoing IP address and to turn the "
            + "product on. Payouts by M-Pesa need B2C version 3.",
        RefusalCause.Inactive =>
            "Your account with the provider is not active for this. Ask the provider to activate it.",
        RefusalCause.Environment =>
            "MTN MoMo does not accept the environment. Ask MTN for the one of your country, and connect again.",
        RefusalCause.Currency =>
            "The account with the provider has another currency. Connect again with that currency.",
        RefusalCause.CallbackHost =>
            "The API user has another callback host than this node. Change it at MTN, or connect again with "
            + "callbacks off.",
        RefusalCause.TooMany =>
            "The provider gets too many requests, so the node sends payouts more slowly. If this goes on, ask for a"
            + " higher limit.",
        RefusalCause.Funds =>
            "The account that pays has too little money. Top it up (at M-Pesa, the Utility account), and pay again.",
        RefusalCause.NoList =>
            "The provider does not list its payments, so the node cannot find those whose report was lost. Check "
            + "the pull number, and reconcile a statement.",
        RefusalCause.OtherPayee =>
            "Money was reported for another short code, such as a till. Find it in the statement before you book "
            + "it, and ask borrowers to use the paybill.",
        RefusalCause.NoBalance =>
            "The provider does not tell the balance. Allow the app and its operator to ask for it.",
        RefusalCause.Recipient =>
            "This phone number cannot receive mobile money. Check it with the borrower, or pay in another way.",
        RefusalCause.Limit =>
            "The amount is outside a limit of the provider or of the borrower's wallet. Pay on another day, or in "
            + "another way.",
        RefusalCause.Lost =>
            "The provider accepted the order, but seems to have lost it. It may still be paid: ask the provider "
            + "before you pay again.",
        RefusalCause.Unclear =>
            "The provider's last answer does not say whether the money has moved. The node keeps asking; do not pay"
            + " in another way.",
        _ =>
            "The provider has not carried out a request. If this goes on, ask its support about the code.",
    };
}
