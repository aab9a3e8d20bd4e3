using System.Text.RegularExpressions;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Registers;

namespace Growr.Features.Loans;

/// <summary>
/// Texts of a loan that can tell who its borrower is: where the money goes, the number it had before an import, reasons
/// that people type. They are sealed on their way in; events and books have the box alone, which nothing opens once the
/// borrower's record is erased.
/// </summary>
internal sealed partial class BorrowerTexts(GrowrNode node, AccountKeys keys, LoanLookup lookup) : ILoanReasons
{
    public const string Mark = "sealed:";

    /// <summary>The same box for the same text, as a repeated command needs.</summary>
    public string Seal(
        TenantId tenant, LoanKey loan, ActorId borrower, PersonNames names, string text)
    {
        var place = PlaceOf(tenant, loan.Value);
        // Whose it is is sealed, too: the books must not show which loans are one person's.
        var whose = keys.Of(tenant).SealAlike(place, Borrower, borrower.Value);
        return $"{Mark}{loan}:{whose}:{PersonalText.Seal(names, place, text)}";
    }

    public Task<string> SealAsync(Call call, LoanKey loan, string reason) => call.ReasonAsync(loan, reason);

    /// <summary>Null once its borrower's record is erased. A text that is not sealed stays as it is.</summary>
    public async Task<string?> OpenedAsync(TenantId tenant, string text)
    {
        if (Box().Match(text) is not { Success: true, Groups: var parts })
            return text;
        using var names = await node.Wallets.NamesAsync(
            WalletGateway.IdOf(tenant, OwnerOf(tenant, text)!.Value));
        return names is null ? null : PersonalText.Open(names, PlaceOf(tenant, parts[1].Value), parts[3].Value);
    }

    /// <summary>The same, but what an earlier release has stored unsealed is not shown after an erasure either.
    /// </summary>
    public async Task<string?> ShownAsync(LoanView loan, string text) =>
        IsSealed(text) ? await OpenedAsync(loan.OrganizationId, text)
        : await lookup.BorrowerOfAsync(loan.OrganizationId, loan) is null ? null
        : text;

    /// <summary>The number that a loan had before its import, or else its <see cref="ShortNumber"/>.</summary>
    public async Task<string> NumberAsync(LoanView loan) =>
        (loan.Reference is { } old ? await ShownAsync(loan, old) : null) ?? ShortNumber.Of(loan.Key.Value);

    public static bool IsSealed(string text) => Box().IsMatch(text);

    /// <summary>Null for a text that is not sealed.</summary>
    public ActorId? OwnerOf(TenantId tenant, string text) =>
        Box().Match(text) is { Success: true, Groups: var parts }
            ? new ActorId(keys.Of(tenant).OpenAlike(PlaceOf(tenant, parts[1].Value), Borrower, parts[2].Value))
            : null;

    /// <summary>Carries only whose a text is. The text itself stays under its borrower's key.</summary>
    public static void Carry(Carrying carrying, string loan, string whose) =>
        carrying.Text(PlaceOf(carrying.Tenant, loan), Borrower, whose);

    /// <inheritdoc cref="OpenedAsync"/>
    public static string? Opened(Carrying carrying, string text)
    {
        if (Box().Match(text) is not { Success: true, Groups: var parts })
            return text;
        var place = PlaceOf(carrying.Tenant, parts[1].Value);
        var borrower = carrying.Text(place, Borrower, parts[2].Value);
        using var names = borrower is null ? null : carrying.NamesOf(new(borrower));
        return names is null ? null : PersonalText.Open(names, place, parts[3].Value);
    }

    // Stored boxes are bound to this text.
    private static string PlaceOf(TenantId tenant, string loan) => $"payout|{tenant}|{loan}";

    [GeneratedRegex($@"^{Mark}([^:\s]+):([A-Za-z0-9_-]{{38,}}):([^:\s]+)$")]
    private static partial Regex Box();

    private const string Borrower = "borrower";
}
