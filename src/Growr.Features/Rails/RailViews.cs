using System.Collections.Immutable;
using Growr.Actors.Rails;
using Growr.Features.Rails.Providers;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails;

/// <summary>A provider of mobile money or a rail with wallets, and how your organization has connected it.</summary>
/// <param name="Provider">Name of the provider, such as MPESA.</param>
/// <param name="Title">What people call it.</param>
/// <param name="Settings">What it needs to connect.</param>
/// <param name="Url">Address of the provider's API; null if it is not connected.</param>
/// <param name="IsPaused">True after a restore: nothing is sent until an admin connects it again.</param>
/// <param name="TrustedUpTo">Larger payments count only once the provider has confirmed them.</param>
/// <param name="Callers">Networks from which callbacks are taken; empty for all.</param>
/// <param name="ConfirmationUrl">Where the provider reports payments. Keep it secret. It is only in the answer of the
/// `connectRail` or `confirmRail` that makes it, and null elsewhere.</param>
/// <param name="TakesReports">True if the provider reports payments at such an address.</param>
/// <param name="NeedsNewAddress">True once an admin who may know that address was removed or blocked. Every payment
/// then counts only when the provider has confirmed it, until you connect with `renewAddress`.</param>
internal sealed record RailView(
    string Provider, string Title, ImmutableArray<RailSettingView> Settings, string? Url, bool IsPaused,
    Money? TrustedUpTo, ImmutableArray<string> Callers, string? ConfirmationUrl, bool TakesReports,
    bool NeedsNewAddress)
{
    /// <summary>How a rail with wallets stands, such as BITCOIN; null for mobile money.</summary>
    public RailWallet? Wallet { get; init; }

    /// <summary>An account for mobile money that waits for `confirmRail`; null if none does.</summary>
    public ProviderProposal? Proposal { get; init; }

    /// <summary>True if the node only pays out through it, and takes no repayments.</summary>
    public bool IsPayoutsOnly { get; init; }

    /// <summary>What the provider refuses at present, oldest first. See `retryRail`.</summary>
    public ImmutableArray<RailRefusal> Refusals { get; init; } = [];

    /// <param name="kind">The provider.</param>
    /// <param name="rail">Null if it is not connected.</param>
    /// <param name="notes">Of its organization.</param>
    /// <param name="madeAddress">The ID of an address that the caller's command would have made.</param>
    public static RailView Of(
        ProviderKind kind, Rail? rail, RefusalNotes? notes = null, string? madeAddress = null) => new(
        kind.Name, kind.Title, SettingsOf(kind, rail?.Setup),
        rail?.Setup.Url.AbsoluteUri, rail?.Row.IsPaused == true, rail?.Setup.TrustedUpTo,
        [.. rail?.Setup.Callers ?? []],
        rail is { IsWorking: true, Provider.Paybill: not null } && rail.Row.AddressId == madeAddress
            ? rail.AddressOf(Rail.Payments, Rail.Confirmation).AbsoluteUri
            : null,
        rail?.Provider.Paybill is not null, rail?.IsAddressExposed == true)
        {
            IsPayoutsOnly = rail?.Setup.IsPayoutsOnly == true,
            Refusals =
        [
            .. (notes?.OfAccount(kind.Name) ?? []).DistinctBy(note => (note.Cause, note.Code))
                .Select(note => new RailRefusal(note.Code is "" ? null : note.Code, note.Cause.Advice(), note.Since)),
        ],
        };

    public static ImmutableArray<RailSettingView> SettingsOf(ProviderKind kind, RailSetup? setup) =>
    [
        .. kind.Settings.Select(one => new RailSettingView(
            one.Name, one.IsSecret, one.IsRequired, one.IsSecret ? null : setup?.Settings.GetValueOrDefault(one.Name))),
    ];

    public override string ToString() => Provider;
}

/// <summary>An account with a provider of mobile money that is not approved yet.</summary>
/// <param name="Id">ID of the proposal, for `confirmRail` and `rejectRail`.</param>
/// <param name="ProposedBy">ID of the admin who proposed it.</param>
/// <param name="ProposedAt">When it was proposed.</param>
/// <param name="Url">Address of the provider's API.</param>
/// <param name="Settings">What was entered, without the secrets.</param>
internal sealed record ProviderProposal(
    string Id, ActorId ProposedBy, DateTimeOffset ProposedAt, string Url, ImmutableArray<RailSettingView> Settings);

/// <summary>Something that a provider refuses, and that an admin can fix.</summary>
/// <param name="Code">The provider's code; null if it gave none.</param>
/// <param name="Advice">What is wrong and what to do, in English.</param>
/// <param name="Since">When it was first heard.</param>
internal sealed record RailRefusal(string? Code, string Advice, DateTimeOffset Since);

/// <summary>One thing that a provider needs to connect.</summary>
/// <param name="Name">Name of the setting, such as consumerKey.</param>
/// <param name="IsSecret">True if its value is never shown.</param>
/// <param name="IsRequired">False if only some things need it, such as payouts.</param>
/// <param name="Value">What was entered; null for secrets and for what was left out.</param>
internal sealed record RailSettingView(string Name, bool IsSecret, bool IsRequired, string? Value);

/// <summary>The value of one setting of a provider.</summary>
/// <param name="Name">Name of the setting, as `rails` lists it.</param>
/// <param name="Value">Its value.</param>
internal sealed record RailSetting(string Name, string Value)
{
    public override string ToString() => Name;
}

/// <summary>A way to send mobile money to your organization, or to get some from it.</summary>
/// <param name="Provider">Name of the provider, such as MPESA.</param>
/// <param name="Title">What people call it.</param>
/// <param name="Paybill">The business number to pay to; null if there is none.</param>
/// <param name="HasPrompts">True if the provider can ask a borrower on their phone to pay.</param>
/// <param name="HasPayouts">True if the node can send money through it.</param>
internal sealed record PaymentWay(string Provider, string Title, string? Paybill, bool HasPrompts, bool HasPayouts)
{
    /// <summary>True if borrowers can repay through it.</summary>
    public bool HasRepayments => HasPrompts || Paybill is not null;
}

/// <summary>A repayment that the node waits for.</summary>
/// <param name="Code">What the payer types as the account.</param>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Amount">The amount, rounded up if the provider takes no cents. Any other amount counts, too.</param>
/// <param name="Paybill">The business number to pay to; null if there is none.</param>
/// <param name="AnnouncedAt">When it was announced.</param>
/// <param name="Until">Until then the code counts from any phone; later only from the borrower's own.</param>
/// <param name="IsPrompted">True if the borrower is asked on their phone.</param>
internal sealed record AnnouncedPayment(
    string Code, LoanKey LoanKey, Money Amount, string? Paybill, DateTimeOffset AnnouncedAt, DateTimeOffset Until,
    bool IsPrompted)
{
    /// <summary>Where and how much to pay on a chain or by Lightning; null for mobile money.</summary>
    public PayToView? PayTo { get; init; }

    public static AnnouncedPayment Of(ExpectedView view, string? paybill) =>
        new(view.Code, view.Facts.LoanKey, view.Facts.Amount, paybill, view.At, view.Until, view.Facts.WantsPrompt);
}

/// <summary>Money that a provider has reported.</summary>
/// <param name="Key">Key of the arrival.</param>
/// <param name="Provider">Name of the provider, such as MPESA.</param>
/// <param name="Proof">The provider's ID of the payment.</param>
/// <param name="Amount">The amount.</param>
/// <param name="At">When the money moved.</param>
/// <param name="Status">Where it stands.</param>
/// <param name="Doubt">Why it needs an admin; null if it needs none.</param>
/// <param name="LoanKey">Its loan, or a likely one; null if none is known.</param>
/// <param name="PaymentKey">Its repayment; null unless it is booked to one loan.</param>
/// <param name="Reference">What the payer typed as the account; null once the money is booked or gone.</param>
/// <param name="Payer">The payer's number, as far as the provider shows it; null once the money is booked or gone.
/// </param>
public sealed record ArrivedMoney(
    [property: Id] string Key, string Provider, string Proof, Money Amount, DateTimeOffset At, ArrivalStatus Status,
    ArrivalDoubt? Doubt, LoanKey? LoanKey, PaymentKey? PaymentKey, string? Reference, string? Payer)
{
    /// <summary>What came on a chain or by Lightning; null for mobile money.</summary>
    public TokenAmount? Token { get; init; }

    /// <summary>The rate of its booking. Until it has one, `amount` shows tokens in SAT or USD.</summary>
    public ExchangeRate? Rate { get; init; }

    /// <summary>The address that got it, or the hash of the invoice; null for mobile money.</summary>
    public string? Place { get; init; }

    /// <summary>Its confirmations, up to those needed; null for mobile money.</summary>
    public int? Confirmations { get; init; }

    /// <summary>From how many confirmations it counts; null for mobile money.</summary>
    public int? ConfirmationsNeeded { get; init; }

    /// <summary>Its transaction in a block explorer; null if the operator has named none.</summary>
    public string? ProofUrl { get; init; }

    /// <summary>The project that tokens are for; null if none is known.</summary>
    public ProjectKey? ProjectKey { get; init; }

    /// <summary>The intent that it is for; null if none is known.</summary>
    public IntentId? IntentId { get; init; }

    /// <summary>Its entry of capital; null unless it is booked as such.</summary>
    public FundingKey? FundingKey { get; init; }

    /// <summary>True if it counts. Booked capital does not while its entry is UNMATCHED.</summary>
    public bool IsCounted { get; init; }

    /// <summary>What loans have of it as parts of a `transfer`; null if it is not divided.</summary>
    public Money? Divided { get; init; }

    /// <summary>The rail of money in a wallet, to send with its parts; null for mobile money.</summary>
    public PaymentRail? Rail { get; init; }

    /// <summary>True while the node fails to process it, and tries again.</summary>
    public bool IsDelayed { get; init; }

    /// <summary>What one admin wants dismissed tokens to count for; null if nobody has asked.</summary>
    public BookingWish? Wish { get; init; }

    public override string ToString() => Key;
}
