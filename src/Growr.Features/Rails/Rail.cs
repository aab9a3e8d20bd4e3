using System.Net;
using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Rails;
using Growr.Features.Rails.Providers;

namespace Growr.Features.Rails;

/// <summary>What an admin has entered to connect a provider.</summary>
/// <param name="Url">The provider's API.</param>
/// <param name="Settings">As <see cref="ProviderKind.Settings"/> names them.</param>
/// <param name="TrustedUpTo">Larger payments count once the provider has confirmed them.</param>
/// <param name="Callers">Networks from which callbacks are taken; empty for all.</param>
internal sealed record RailSetup(Uri Url, Dictionary<string, string> Settings, Money TrustedUpTo, string[] Callers)
{
    /// <summary>True where another system takes the account's incoming money.</summary>
    public bool IsPayoutsOnly { get; init; }

    /// <summary>
    /// The address that still counts while it is not known whether the provider has the new one. Where there was none
    /// before, it is the new one.
    /// </summary>
    public string? FormerAddressId { get; init; }

    public override string ToString() => $"setup for {Url.Host}";
}

/// <summary>
/// One connected provider of one organization, with its addresses on this node. Providers sign nothing, so each order
/// has a secret address of its own: whoever learns where payments are reported cannot answer the node's questions.
/// </summary>
internal sealed class Rail(RailRow row, ProviderKind kind, RailSetup setup, IMoneyProvider provider, AccountKeys keys)
{
    public const string Path = "/rails";

    /// <summary>In place of an order, in the addresses at which payments are reported.</summary>
    public const string Payments = "in";
    public const string Validation = "validate", Confirmation = "confirm";

    public RailRow Row => row;
    public ProviderKind Kind => kind;
    public RailSetup Setup => setup;
    public IMoneyProvider Provider => provider;
    public TenantId Tenant => new(row.TenantId);
    public PayoutPace Pace { get; } = new();

    /// <summary>Where others reach this node; null if it does not know.</summary>
    public required string? NodeUrl { private get; init; }

    /// <summary>Whether the provider is spoken to.</summary>
    public bool IsWorking => row is { Setup: not null, IsPaused: false } && NodeUrl is not null;

    /// <summary>Whether a former admin may know where payments are reported, so that no report is believed.</summary>
    public bool IsAddressExposed => provider.Paybill is not null && row.ExposedAddressId == row.AddressId;

    /// <summary>See <see cref="PayoutOrder.Account"/>.</summary>
    public string Account => HashOf(keys.Of(Tenant), setup.Url, provider.PayingAccount);

    public Uri AddressOf(string subject, string ending = "") =>
        new($"{NodeUrl}{Path}/{row.TenantId}/{TokenOf(subject, row.AddressId)}/{subject}/{ending}");

    /// <param name="what">What is to be done.</param>
    /// <param name="key">Of the entity that wants it.</param>
    /// <param name="amount">How much.</param>
    /// <param name="number">Where an entity may give several such orders.</param>
    public RailOrder OrderOf(OrderKind what, string key, Money amount, int number = 0) => new(
        what, IdOf(NameOf(what, key, number)), amount,
        // In hex, because M-Pesa refuses addresses with certain words in them.
        AddressOf($"{(int)what}{Convert.ToHexStringLower(Encoding.ASCII.GetBytes(key))}"));

    public RailOrder OrderOf(PayoutView payout)
    {
        var order = OrderOf(OrderKind.Payout, payout.Key.Value, payout.Order.Amount);
        return payout.Order.Attempt is { } attempt ? order with { Id = IdOf(NameOf(attempt)) } : order;
    }

    /// <summary>The order behind a subject that <see cref="Opens"/> has let through.</summary>
    public static (OrderKind Kind, string Key) OrderIn(string subject) =>
        ((OrderKind)(subject[0] - '0'), Encoding.ASCII.GetString(Convert.FromHexString(subject[1..])));

    public bool Opens(string token, string subject, IPAddress? from) =>
        ((string[])[row.AddressId, setup.FormerAddressId ?? row.AddressId]).Any(address =>
            CryptographicOperations.FixedTimeEquals(
                Encoding.UTF8.GetBytes(token), Encoding.UTF8.GetBytes(TokenOf(subject, address))))
        && (setup.Callers.Length == 0 || (from is not null && setup.Callers.Any(network =>
            IPNetwork.Parse(network).Contains(from.IsIPv4MappedToIPv6 ? from.MapToIPv4() : from))));

    public static string HashOf(OrganizationKeys keys, Uri api, string account) =>
        keys.CarriedLookup("rail account", $"{api}\0{account}")[..16];

    public static string NameOf(OrderKind what, string key, int number) => $"{what}:{key}:{number}";

    public static string NameOf(PayoutAttempt attempt) => $"{attempt.Direction}:{attempt.LoanKey}:{attempt.Number}";

    public static Guid IdOf(OrganizationKeys keys, TenantId tenant, string order) =>
        Guid.Parse(keys.CarriedId("rail order", new(tenant.Value), new(order)));

    private Guid IdOf(string order) => IdOf(keys.Of(Tenant), Tenant, order);

    private string TokenOf(string subject, string address) => Convert.ToHexStringLower(keys.TokenSecret(
        "rail", $"{row.TenantId}\0{row.Provider}\0{subject}\0{(subject == Payments ? address : "")}")[..16]);
}
