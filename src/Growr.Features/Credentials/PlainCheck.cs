using System.Collections.Frozen;

namespace Growr.Features.Credentials;

/// <summary>What a failed check means, for who is not at home in credentials.</summary>
internal static class PlainCheck
{
    /// <summary>Checks of credentials fail with a name; the others with a sentence.</summary>
    public static string Of(FailedCheck failed) => failed.Check is Checks.ProjectOpen
        or (>= Checks.Result and not Checks.Affordable)
        && failed.CredentialId is null
            ? failed.Cause
        : Reasons.GetValueOrDefault(failed.Cause) ?? ByCode.GetValueOrDefault(failed.Code)
            ?? "One of the project's checks was not passed.";

    private static readonly FrozenDictionary<string, string> Reasons = new Dictionary<string, string>
    {
        ["RequestExpired"] = "The credentials came after the request had expired. Ask for a new one.",
        ["NotPresented"] = "This credential is required and was not shown.",
        ["SeveralHolders"] = "The credentials belong to more than one person.",
        ["AnotherHolder"] = "The credentials belong to another wallet, not to the borrower's.",
        ["HolderOfAnother"] = "The credentials belong to another person with an account here.",
        ["IssuerNotTrusted"] = "The project does not trust the issuer of this credential.",
        ["NotIssued"] = "The issuer has not issued this credential. Its former host may have made it.",
        ["IssuerUnresolved"] = "The credential's issuer cannot be reached. Try again later.",
        ["TooOld"] = "This credential is older than the project allows. Ask its issuer for a new one.",
        ["InstalmentTooHigh"] = "The payments of this loan and of any other loans take too much of the income.",
        ["DebtInOtherCurrency"] = "A debt in another currency could not be compared with the income.",
        ["PartnerSilent"] = "A partner gave no valid answer, so the borrower may have more debts.",
        ["AnswersTooOld"] = "The partners answered more than a day ago, so the borrower may have more debts.",
        ["KeyChanged"] = "The borrower's key changed or a record was erased within a year, which can hide debts.",
        ["NoDebtConsent"] = "The borrower's consent to ask partners is missing, so there may be more debts.",
        ["NotRequested"] = "A credential was shown that was not asked for.",
        ["PresentedTwice"] = "The same credential was shown twice.",
        ["Sandbox"] = "This credential was issued by a sandbox, to try things out. It proves nothing here.",
        ["TypeNotRequested"] = "A different kind of credential is required.",
    }.ToFrozenDictionary();

    private static readonly FrozenDictionary<string, string> ByCode = new Dictionary<string, string>
    {
        [Codes.VcMissing] = "A required credential was not shown.",
        [Codes.VcInvalid] = "The credential is damaged, or was not made for this request.",
        [Codes.VcExpired] = "This credential has expired. Ask its issuer for a new one.",
        [Codes.VcRevoked] = "The issuer has revoked this credential.",
        [Codes.VcSuspended] = "The issuer has suspended this credential.",
        [Codes.StatusUnavailable] = "The node could not find out whether this credential still counts. Try again "
            + "later.",
        [Codes.IssuerUntrusted] = "The project does not trust the issuer of this credential.",
        [Codes.HolderMismatch] = "The credentials do not belong to the borrower.",
        [Codes.NotEligible] = "A rule of the project is not met.",
    }.ToFrozenDictionary();
}
