using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Host.Accounts;

namespace Growr.Host.UseCases.Loans;

/// <summary>
/// Phones, accounts and addresses that borrowers have their money sent to. They are sealed here on their way in and opened for whoever reads the loan;
/// events and books have the box alone, which nothing opens once the borrower's record is erased.
/// </summary>
internal static class PayoutTargets
{
    /// <exception cref="RefusedError">
    /// ILLEGAL_STATE: not there, so soon after the borrower's PIN was replaced. VALIDATION: a sandbox sends nothing
    /// there.
    /// </exception>
    public static void Check(LendingDesk desk, User borrower, PayoutTo? to)
    {
        CheckSandbox(desk, borrower.Tenant, to);
        if (PayoutHold.RefusalOf(borrower.PinResetAt, to?.Rail ?? PaymentRail.Cash, desk.Now) is { } refusal) throw new RefusedError(refusal);
    }

    /// <summary>Her code agrees to an amount, not to where it goes: so it goes into her hands or to her phone, unless that may be the phone of who applies.</summary>
    /// <exception cref="RefusedError">VALIDATION: it would go elsewhere. ILLEGAL_STATE: to a phone, so soon after her PIN or number was replaced.</exception>
    public static void CheckOnBehalf(LendingDesk desk, User borrower, PayoutTo? to)
    {
        CheckSandbox(desk, borrower.Tenant, to);
        if (to is { Rail: not PaymentRail.Cash } && !(to is { Rail: PaymentRail.MobileMoney } && to.Target is { } target && (target == borrower.Phone || Contact.Phone(target, desk.Accounts.CountryOf(borrower.Tenant))?.Reached == Contact.Stored(borrower.Phone ?? "").Reached)) || to?.Receiver is not null and not DisbursementTarget.Borrower)
            throw RefusedError.Invalid("payoutTo", "A loan that you apply for in a borrower's name is paid in cash, or by "
                + "mobile money to the borrower's own number.");
        if (to is { Rail: PaymentRail.MobileMoney } && desk.Now < borrower.PinResetAt + PayoutHold.Length)
            throw new RefusedError(new Refusal(Codes.IllegalState, "The borrower's PIN or phone number was replaced "
                + "less than a day ago. Until then choose cash, or let the borrower apply.") { Field = "payoutTo" });
    }

    /// <summary>Cash and transfers that an admin enters are tried out without money; whoever sees another order might
    /// send some.</summary>
    private static void CheckSandbox(LendingDesk desk, TenantId tenant, PayoutTo? to)
    {
        if (to is { Rail: not (PaymentRail.Cash or PaymentRail.Bank) } && desk.Node.IsSandbox(tenant))
            throw RefusedError.Invalid("payoutTo.rail",
                $"{CodeOf(to.Rail)} would send real money, and a sandbox has none. Name CASH, or BANK for a transfer "
                + "that an admin enters.");
    }

    private static string CodeOf(PaymentRail rail) => JsonNamingPolicy.SnakeCaseUpper.ConvertName($"{rail}");

    /// <summary>How a borrower wants the money of a loan, as it may be kept.</summary>
    /// <exception cref="RefusedError">VALIDATION: too long.</exception>
    public static PayoutTo Sealed(Call call, Applicant borrower, LoanKey loan, PayoutTo? to)
    {
        if (to?.Target is not { } target) return to ?? new PayoutTo(PaymentRail.Cash);
        if (target.Length > CharsMax)
            throw RefusedError.Invalid("payoutTo.target",
                $"A phone, account or address can have at most {CharsMax} characters.");
        if (to.Rail == PaymentRail.Bank && TypedAccount.FaultOf(target) is { } wrong) throw RefusedError.Invalid("payoutTo.target", wrong);
        var place = PlaceOf(call.Caller.Tenant, loan.Value);
        // Whose it is is sealed, too: who has the books cannot tell which loans are one person's.
        return to with { Target = $"{Mark}{loan}:{call.Accounts.Keys.SealAlike(place, Borrower, borrower.Id.Value)}:{PersonalText.Seal(borrower.Names, place, target)}" };
    }

    /// <summary>How money goes back to the borrower of a loan: as the loan went out, or in cash where that was to somebody else, or to a phone that she may have lost since.</summary>
    public static async Task<PayoutTo> BackAsync(LendingDesk desk, TenantId tenant, PayoutTo to)
    {
        var cash = new PayoutTo(PaymentRail.Cash);
        if (to.Receiver is not null and not DisbursementTarget.Borrower) return cash;
        return await IsGivenUpAsync(desk, tenant, to, DateTimeOffset.MinValue) ? cash : to;
    }

    /// <summary>Nobody sends a loan to a phone that its borrower lost after she had signed. Whose a target of before they were sealed is nobody can tell, so it stands.</summary>
    /// <exception cref="RefusedError">ILLEGAL_STATE: she has another number, or a new PIN, since.</exception>
    public static async Task CheckStandingAsync(LendingDesk desk, TenantId tenant, LoanView loan)
    {
        if (loan is { PayoutTo: { Receiver: null or DisbursementTarget.Borrower, Target: { } target }, Signature: { } signed } && PartsOf(target) is not null && await IsGivenUpAsync(desk, tenant, loan.PayoutTo, signed.At))
            throw new RefusedError(new Refusal(Codes.IllegalState,
                "The borrower has replaced their PIN or phone number since signing, so the loan would go to a phone "
                    + "that may not be theirs. Cancel the loan; the borrower can apply again."));
    }

    /// <summary>Whether money would go to a phone that is not the borrower's, of whom a PIN or a number was replaced since a time.</summary>
    private static async Task<bool> IsGivenUpAsync(LendingDesk desk, TenantId tenant, PayoutTo to, DateTimeOffset after)
    {
        if (to is not { Rail: PaymentRail.MobileMoney, Target: { } target }) return false;
        var borrower = PartsOf(target) is var (loan, whose, _) ? await desk.Accounts.Users.FindAsync(IdOf(desk, tenant, loan, whose)) : null;
        return borrower is null || (borrower.PinResetAt >= after && !IsNumber(borrower.Phone, await OpenedAsync(desk, tenant, target)));
    }

    /// <summary>People write a number with spaces, with 00 for the plus, or as it is dialled within their country.</summary>
    private static bool IsNumber(string? phone, string? written) =>
        string.Concat((written ?? "").Where(char.IsAsciiDigit)).TrimStart('0') is { Length: >= DigitsMin } digits && phone?.EndsWith(digits, StringComparison.Ordinal) == true;

    /// <summary>Null once its borrower's record is erased. Targets of before they were sealed are as they were.</summary>
    public static async Task<string?> OpenedAsync(LendingDesk desk, TenantId tenant, string target)
    {
        if (PartsOf(target) is not var (loan, borrower, box)) return target;
        using var names = await desk.Node.Wallets.NamesAsync(WalletGateway.IdOf(tenant, IdOf(desk, tenant, loan, borrower)));
        return names is null ? null : PersonalText.Open(names, PlaceOf(tenant, loan), box);
    }

    /// <summary>Null for a target that is not sealed.</summary>
    private static (string Loan, string Borrower, string Box)? PartsOf(string target) =>
        target.StartsWith(Mark, StringComparison.Ordinal) && target[Mark.Length..].Split(':') is [var loan, var borrower, var box] ? (loan, borrower, box) : null;

    private static ActorId IdOf(LendingDesk desk, TenantId tenant, string loan, string borrower) => new(desk.Accounts.Keys.OpenAlike(PlaceOf(tenant, loan), Borrower, borrower));

    private static string PlaceOf(TenantId tenant, string loan) => $"payout|{tenant}|{loan}";

    private const string Mark = "sealed:";
    private const string Borrower = "borrower";
    private const int CharsMax = 200;

    // Of a number without its country; fewer would fit the numbers of many.
    private const int DigitsMin = 7;
}
