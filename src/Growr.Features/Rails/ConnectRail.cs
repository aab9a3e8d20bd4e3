using System.Collections.Immutable;
using System.Net;
using System.Runtime.InteropServices;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Rails.Providers;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails;

/// <summary>
/// Connects your organization's account with a provider of mobile money, or replaces its settings. Give all settings
/// each time, also the secrets. The node tries them, and tells the provider where to report payments. Some
/// answers take a moment: read `refusals` in `rails` afterwards. A wallet, such as for BITCOIN, is only proposed: a
/// second admin connects it with `confirmRail`. Under the policies STRICT and SOLE, so is a provider with a new account
/// or `url`: see `proposal` in the answer. `trustedUpTo`, `callers` and `payoutsOnly` stay if you leave them out.
/// </summary>
/// <param name="Provider">Name of the provider, as `rails` lists it.</param>
/// <param name="Url">Address of the provider's API, with https; not for a wallet.</param>
/// <param name="Settings">The settings that `rails` lists for it.</param>
/// <param name="TrustedUpTo">Larger payments count only once the provider has confirmed them; by default 10,000 in
/// your organization's currency.</param>
/// <param name="Callers">Addresses or networks from which callbacks are taken; by default all.</param>
/// <param name="RenewAddress">True to give up the secret address at which payments are reported, for a new one.</param>
/// <param name="PayoutsOnly">True if another system takes the account's incoming money: the node then leaves the
/// provider's addresses as they are, and only pays out.</param>
/// <param name="UsedBefore">For a wallet, after a restore: true if it was connected after the backup was made. It is
/// then only watched, from the time of the backup.</param>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.RunAgain)]
internal sealed record ConnectRail(
    string Provider, [Optional, DefaultParameterValue(null)] string? Url, ImmutableArray<RailSetting> Settings,
    Money? TrustedUpTo = null, ImmutableArray<string>? Callers = null, bool RenewAddress = false,
    bool? PayoutsOnly = null, bool? UsedBefore = null) : Command<RailView>
{
    protected override async Task<RailView> RunAsync(Call call)
    {
        call.NeedsLender();
        var own = call.Organization;
        await call.RequireNoResetAsync();
        if (own.IsSandbox)
            throw new RefusedError(Codes.IllegalState, "A sandbox moves no money, so it cannot connect a provider.");
        if (call.Get<Wallets>().Asked(Provider) is { } watched)
        {
            await new WalletConnectionProposal(watched).ProposeAsync(call, Checked(watched.Settings), UsedBefore);
            return await call.ShownAsync(watched);
        }
        var kind = RailAccess.KindOf(Provider, call.Get<Wallets>());
        if (!Uri.TryCreate($"{Url?.Trim().TrimEnd('/')}/", UriKind.Absolute, out var url) || url.Query.Length > 0
            || !call.Get<RailAccounts>().MayAsk(url))
            throw RefusedError.Invalid("url", "Give the public https address of the provider's API.");
        var present = (await call.Get<RailAccounts>().OfAsync(own.Id)).Find(rail => rail.Kind == kind)?.Setup;
        var trusted = TrustedUpTo ?? present?.TrustedUpTo
            ?? new Money(10_000 * own.Currency.MinorUnitsPerUnit, own.Currency);
        var callers = Callers?.Select(Network) ?? present?.Callers ?? [];
        var setup = new RailSetup(url, Checked(kind.Settings), trusted, [.. callers])
        {
            IsPayoutsOnly = PayoutsOnly ?? present?.IsPayoutsOnly ?? false,
        };
        if (call.Get<RailAccounts>().NodeUrl is null)
            throw new RefusedError(Codes.IllegalState,
                "Providers cannot reach this node yet. Ask its operator to start it with --public-url.");
        return await call.Get<ProviderConnections>().RequestAsync(call, kind, setup, RenewAddress);
    }

    private Dictionary<string, string> Checked(IReadOnlyList<ProviderSetting> known)
    {
        var given = new Dictionary<string, string>();
        var sent = Settings.Where(one => one.Name != AlwaysOn);
        // Pasted values bring spaces and line ends, which headers cannot have.
        foreach (var (name, value) in sent.Select(one => (one.Name, TypedText.Visible(one.Value).Trim())))
            if (known.FirstOrDefault(one => one.Name == name) is not { } setting || given.ContainsKey(name))
                throw RefusedError.Invalid(
                    "settings", $"{TypedText.Quoted(name)} is not a setting, or is given twice.");
            else if (value.Length > 0 && setting.Extract is { } extract)
                given[name] = extract(value);
            else if (value.Length > ValueLengthMax || value.Any(letter => letter is < ' ' or > '~'))
                throw RefusedError.Invalid(name, $"{name} is too long or has unusual characters. Copy it again.");
            else if (value.Length > 0)
                given[name] = value;
        return known.FirstOrDefault(one => one.IsRequired && !given.ContainsKey(one.Name)) is { } missing
            ? throw RefusedError.Invalid(missing.Name, $"{missing.Name} is required here.")
            : given;
    }

    private static string Network(string text) =>
        IPNetwork.TryParse(text, out var network) ? $"{network}"
        : IPAddress.TryParse(text, out var one) ? $"{one}/{8 * one.GetAddressBytes().Length}"
        : throw RefusedError.Invalid(
            "callers", $"{TypedText.Quoted(text)} is not an IP address or a network, such as 203.0.113.0/24.");

    private const int ValueLengthMax = 2_000;

    // Until 2.1.0, M-Pesa's balance was read only with this setting.
    private const string AlwaysOn = "readBalance";
}
