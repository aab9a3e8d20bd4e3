using Growr.Actors.Investing;
using Growr.Actors.Lending;
using Growr.Actors.Projects;

namespace Growr.Features.Loans;

/// <summary>The one form in which a payout target is stored, shown to whoever approves, and paid.</summary>
internal static class CanonicalTarget
{
    /// <param name="to">As the borrower typed it; null for cash.</param>
    /// <param name="country">Whose national phone numbers are meant.</param>
    /// <exception cref="RefusedError">VALIDATION: money cannot go there.</exception>
    public static PayoutTo? Of(PayoutTo? to, string? country)
    {
        if (to?.Target is not { } typed)
            return to;
        if (typed.Length > CharsMax)
            throw RefusedError.Invalid(Field, $"A phone, account or address can have at most {CharsMax} characters.");
        Input.Plain(typed.Trim(), Field);
        var text = TypedText.WithPlainDigits(TypedText.Visible(typed)).Trim();
        return to with
        {
            Target = to.Rail switch
            {
                PaymentRail.MobileMoney => Input.Phone(text, country, Field).Value,
                PaymentRail.Bank => Account(text),
                PaymentRail.Bitcoin => Bitcoin(text),
                PaymentRail.Lightning => Lightning(text.ToLowerInvariant()),
                PaymentRail.Rootstock => Address(FundingNetwork.Rootstock, text),
                _ => text,
            },
        };
    }

    private static string Account(string text) =>
        !text.Any(char.IsAsciiDigit)
            ? throw RefusedError.Invalid(Field, "Give the number of the bank account, or its IBAN.")
        : TypedAccount.FaultOf(text) is { } fault ? throw RefusedError.Invalid(Field, fault)
        : TypedAccount.Canonical(text);

    // QR codes write witness addresses in capitals. In the older kinds, which begin otherwise, the case is a part.
    private static string Bitcoin(string text) =>
        Address(FundingNetwork.Bitcoin, text) is ['B' or 'T', ..] ? text.ToLowerInvariant() : text;

    // LIMIT: the checksum of an LNURL, an offer or an invoice is left to the wallet that pays it.
    private static string Lightning(string text) =>
        text.Length >= PaymentCodeLengthMin && text is ['l', 'n', ..] && text.All(char.IsAsciiLetterOrDigit)
            ? text
            : Address(FundingNetwork.Lightning, text);

    private static string Address(FundingNetwork network, string text) =>
        RepaymentAddress.FaultOf(network, text) is { } fault ? throw RefusedError.Invalid(Field, fault) : text;

    private const string Field = "payoutTo.target";
    private const int CharsMax = 200;
    private const int PaymentCodeLengthMin = 40;
}
