using Growr.Actors.Rails;

namespace Growr.Features.Rails.Watching;

/// <summary>What a payer needs an address or an invoice for.</summary>
/// <param name="Id">Any text. The same one gets the same answer.</param>
/// <param name="Purpose">What the money is for.</param>
internal sealed record PlaceOrder(string Id, PlacePurpose Purpose)
{
    /// <summary>In the project's currency, for a quote. An invoice needs this or <see cref="Units"/>.</summary>
    public Money? Amount { get; init; }

    /// <summary>Exactly these, at the rate of the time when they come.</summary>
    public string? Units { get; init; }

    /// <summary>Another place for the same amount, whose rate and end this one shares.</summary>
    public GivenPlace? Like { get; init; }

    /// <summary>By default the rail's first.</summary>
    public string? Token { get; init; }

    /// <summary>An address that a source or a contract names, in its one form. It needs no wallet.</summary>
    public string? Address { get; init; }
}
