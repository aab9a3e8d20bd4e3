using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Texts;

namespace Growr.Features.Loans;

/// <summary>
/// Gives codes to the borrower of a loan: where she looks, and by text message, as who cannot sign in must still be
/// able to pay.
/// </summary>
internal static class BorrowerCodes
{
    /// <summary>
    /// Puts a code where its borrower finds it, and sends it to her phone where this node has a way there.
    /// </summary>
    /// <exception cref="RefusedError">RAIL_UNAVAILABLE: the message was not taken; the code is good and waits under
    /// myCodes.</exception>
    public static async Task GiveAsync(Call call, LoanView loan, WaitingCode code)
    {
        var sendsSms = call.Get<TextMessages>().SendsSms;
        var borrower = sendsSms || code.Guarantee is not null
            ? await call.Get<Guarantors>().PersonAsync(loan, code.Guarantee)
            : null;
        var owner = code.Guarantee is null ? loan.UserDid : PendingCodes.OfGuarantor(borrower?.Id ?? ActorId.System);
        call.Get<PendingCodes>().Put(call.Tenant, owner, code, call.Now);
        if (!sendsSms || borrower is null) return;
        var organization = Sender.Of(call.Organization);
        if (await call.Get<TextMessages>().TellAsync(borrower, LetterOf(borrower.Locale, organization, code), code.Key)
            is Answer<bool>.Refused { Refusal: var why })
            throw new RefusedError(!why.Retryable ? why : new Refusal(Codes.RailUnavailable,
                "The code could not be sent by text message. The borrower finds it under `myCodes`; send the same "
                    + "request again to try once more.")
            { Retryable = true });
    }

    /// <summary>Makes a code, unless too many were made at this door. One that is refused does not count.</summary>
    public static async Task<CodeSent> CountAsync(
        this Call call, string door, LockPolicy policy, Func<Task<CodeSent>> make) =>
        (await call.Get<AttemptLimits>().CountAsync<CodeSent>(door, policy, async () =>
            await make() is var made && made.Reply is Replies.Refused no ? no.Refusal : made)).OrThrow();

    private static Letter LetterOf(string locale, Sender organization, WaitingCode code) => code.Purpose switch
    {
        CodePurpose.MoneyPaid => Letter.CashPaid(locale, organization, $"{code.Amount}", code.Code),
        CodePurpose.MoneyReceived => Letter.CashReceived(locale, organization, $"{code.Amount}", code.Code),
        CodePurpose.ServiceReceived => Letter.Service(locale, organization, code.Service!, code.Code),
        _ => throw new ArgumentOutOfRangeException(
            nameof(code), code.Purpose, "What this confirms is asked for in words of its own."),
    };
}
