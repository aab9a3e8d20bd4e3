using System.Text.Json;
using Growr.Actors.Investing;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Loans;

/// <summary>
/// Phones, accounts and addresses that borrowers have their money sent to. <see cref="BorrowerTexts"/> seals them.
/// </summary>
internal sealed class PayoutTargets(
    GrowrNode node, BorrowerTexts borrowerTexts, UserAccounts users, LoanLookup lookup, IPayoutAddresses addresses)
{
    /// <returns>As <see cref="CanonicalTarget"/> writes it.</returns>
    /// <exception cref="RefusedError">
    /// ILLEGAL_STATE: not there, so soon after the borrower's PIN was replaced. VALIDATION: no money can go there, or a
    /// sandbox sends none.
    /// </exception>
    public PayoutTo? Checked(User borrower, PayoutTo? to)
    {
        CheckSandbox(borrower.Tenant, to);
        CheckCard(borrower, to);
        if (PayoutHold.RefusalOf(borrower.PinResetAt, to?.Rail ?? PaymentRail.Cash, node.Now) is { } refusal) throw new RefusedError(refusal);
        var canonical = addresses.Checked(to) ?? CanonicalTarget.Of(to, node.CountryOf(borrower.Tenant));
        CheckChecksum(to);
        return canonical;
    }

    /// <summary>Her code agrees to an amount, not to where it goes: so it goes into her hands or to her phone, unless that may be the phone of who applies.</summary>
    /// <exception cref="RefusedError">VALIDATION: it would go elsewhere. ILLEGAL_STATE: to a phone, so soon after her PIN or number was replaced.</exception>
    public PayoutTo? CheckedOnBehalf(User borrower, PayoutTo? to)
    {
        CheckSandbox(borrower.Tenant, to);
        CheckCard(borrower, to);
        if (to is { Rail: not PaymentRail.Cash } && !(to is { Rail: PaymentRail.MobileMoney } && IsNumberOf(borrower, to.Target)) || to?.Receiver is not null and not DisbursementTarget.Borrower)
            throw RefusedError.Invalid("payoutTo", "A loan that you apply for in a borrower's name is paid in cash, or by "
                + "mobile money to the borrower's own number.");
        if (to is { Rail: PaymentRail.MobileMoney } && node.Now < borrower.PinResetAt + PayoutHold.Length)
            throw new RefusedError(new Refusal(Codes.IllegalState, "The borrower's PIN or phone number was replaced "
                + "less than a day ago. Until then choose cash, or let the borrower apply.")
            { Field = "payoutTo" });
        return CanonicalTarget.Of(to, node.CountryOf(borrower.Tenant));
    }

    /// <summary>Cash and transfers that an admin enters are tried out without money; whoever sees another order might
    /// send some.</summary>
    private void CheckSandbox(TenantId tenant, PayoutTo? to)
    {
        if (to is { Rail: not (PaymentRail.Cash or PaymentRail.Bank) } && node.IsSandbox(tenant))
            throw RefusedError.Invalid("payoutTo.rail",
                $"{CodeOf(to.Rail)} would send real money, and a sandbox has none. Name CASH, or BANK for a transfer "
                + $"that an admin enters.");
    }

    private static void CheckChecksum(PayoutTo? to)
    {
        if (to is { Rail: PaymentRail.Rootstock, Target: { } typed }
            && RootstockAddress.RefusalWithoutChecksum(
                TypedText.WithPlainDigits(TypedText.Visible(typed)).Trim(), "payoutTo.target") is { } refusal)
            throw new RefusedError(refusal);
    }

    /// <summary>Whoever lends their phone to a member sees the PIN, and could name an account of their own.</summary>
    private static void CheckCard(User borrower, PayoutTo? to)
    {
        if (borrower.CardNumber is not null && to is { Rail: not PaymentRail.Cash })
            throw RefusedError.Invalid("payoutTo.rail", "A member without a phone is paid only in cash.");
    }

    private static string CodeOf(PaymentRail rail) => JsonNamingPolicy.SnakeCaseUpper.ConvertName($"{rail}");

    /// <summary>How a borrower wants the money of a loan, as it may be kept.</summary>
    public static PayoutTo Sealed(Call call, Applicant borrower, LoanKey loan, PayoutTo? to)
    {
        if (to?.Target is not { } target) return to ?? new PayoutTo(PaymentRail.Cash);
        var box = call.Get<BorrowerTexts>().Seal(call.Tenant, loan, borrower.Id, borrower.Names, target);
        return to with { Target = box };
    }

    /// <summary>How money goes back to the borrower of a loan: as the loan went out, or in cash where that was to somebody else, or to a phone that she may have lost since.</summary>
    public async Task<PayoutTo> BackAsync(TenantId tenant, LoanView loan)
    {
        var (to, borrower) = (loan.PayoutTo, await lookup.BorrowerOfAsync(tenant, loan));
        // Cash needs a code, which cannot reach an erased borrower. A bank's statement shows who got the money.
        var fallback = new PayoutTo(borrower is null ? PaymentRail.Bank : PaymentRail.Cash);
        if (to.Receiver is not null and not DisbursementTarget.Borrower) return fallback;
        if (to.Rail == PaymentRail.Cash || borrower is { Status: UserStatus.Blocked } or { CardNumber: not null })
            return fallback;
        return await IsGivenUpAsync(tenant, to, DateTimeOffset.MinValue) ? fallback : to;
    }

    /// <summary>Nobody sends a loan to a phone that its borrower lost after she had signed. Whose a target of before they were sealed is nobody can tell, so it stands.</summary>
    /// <returns>ILLEGAL_STATE if she has another number, or a new PIN, since; otherwise null.</returns>
    public async Task<Refusal?> GivenUpAsync(TenantId tenant, LoanView loan) =>
        loan is { PayoutTo: { Receiver: null or DisbursementTarget.Borrower, Target: { } target } }
        && loan.Signature is { } signed && BorrowerTexts.IsSealed(target)
        && await IsGivenUpAsync(tenant, loan.PayoutTo, signed.At)
            ? new Refusal(Codes.IllegalState,
                "The borrower has replaced their PIN or phone number since signing, so the loan would go to a phone "
                    + "that may not be theirs. Cancel the loan; the borrower can apply again.")
            : null;

    /// <summary>Whether money would go to a phone that is not the borrower's, of whom a PIN or a number was replaced since a time.</summary>
    private async Task<bool> IsGivenUpAsync(TenantId tenant, PayoutTo to, DateTimeOffset after)
    {
        if (to is not { Rail: PaymentRail.MobileMoney, Target: { } target }) return false;
        var borrower = borrowerTexts.OwnerOf(tenant, target) is { } whose
            ? await users.FindAsync(whose)
            : null;
        return borrower is null
            || (borrower.PinResetAt >= after && !IsNumberOf(borrower, await OpenedAsync(tenant, target)));
    }

    /// <summary>People write a number with spaces, with 00 for the plus, or as it is dialled within their country.</summary>
    public bool IsNumberOf(User borrower, string? written) =>
        written is not null && borrower.Phone is { } own && (written == own
            || Contact.Phone(written, node.CountryOf(borrower.Tenant))?.Value == Contact.Stored(own).Reached);

    /// <summary>Where a payment goes; null if that is no phone number, or its borrower was erased.</summary>
    public async Task<string?> PhoneOfAsync(TenantId tenant, PaymentView payment) =>
        payment.Facts.Target is { } box && await OpenedAsync(tenant, box) is { } target
            ? Contact.Phone(target, node.CountryOf(tenant))?.Value
            : null;

    /// <summary>Null once its borrower's record is erased. Earlier releases took characters that turn digits round.
    /// </summary>
    public async Task<string?> OpenedAsync(TenantId tenant, string target) =>
        await borrowerTexts.OpenedAsync(tenant, target) is { } text ? TypedText.Visible(text) : null;
}
