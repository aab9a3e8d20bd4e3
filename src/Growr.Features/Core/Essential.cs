using System.Collections.Frozen;

namespace Growr.Host.UseCases;

/// <summary>The use cases that a quota must never stop.</summary>
internal static class Essential
{
    public static readonly FrozenSet<string> Names =
    [
        // Signing in and out.
        "me", "loginByEmail", "loginByPhone", "loginBySocial", "beginSocialLogin", "getOTP", "refreshToken", "logout",
        "beginSecondFactor", "confirmSecondFactor", "resetSecondFactor", "setPassword", "setPIN", "resetPIN",
        // Money that comes back, goes back, or has moved already.
        "myCodes", "requestPaymentCode", "withdrawPaymentCode", "addRepayment", "confirmRepayment", "depositCash",
        "confirmDisbursement", "confirmService", "failPayment", "reversePayment", "addReturn", "confirmReturn",
        "refund", "announcePayment", "assignArrival", "returnArrival", "dismissArrival", "checkArrival", "settlePayout",
        "dismissPayout", "dismissPrompt",
        // People's rights to their data.
        "eraseUser", "eraseRecord", "deleteVC", "exportWallet", "leaveCustody", "revokeConsent", "removeMember",
        // Stopping harm.
        "blockUser", "revokeSession", "revokeVC", "suspendVC", "deactivateProject", "cancelLoan",
        "revokeApiKey", "deleteWebhook", "disconnectRail", "setReminders",
    ];
}
