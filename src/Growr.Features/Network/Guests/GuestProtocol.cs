using System.Text.Json;

namespace Growr.Features.Network.Guests;

/// <summary>A call that only the home of an organization can answer.</summary>
internal interface IHomeCall : IWire
{
    TenantId Tenant { get; }
}

/// <summary>A call of another lender whose signature and connection have been checked.</summary>
internal sealed record PartnerQuestion(TenantId Tenant, string Call) : IHomeCall
{
    public override string ToString() => $"call of a partner for {Tenant}";
}

/// <summary>A call of an investor whose signature, organization and connection have been checked.</summary>
/// <param name="Tenant">The organization, whose home answers.</param>
/// <param name="Call">The signed text.</param>
/// <param name="Host">Where it came from; null for this machine.</param>
/// <param name="Node">The DID that the calling node has proven; null if it has not.</param>
internal sealed record GuestCall(TenantId Tenant, string Call, string? Host, string? Node) : IHomeCall
{
    public override string ToString() => $"call of an investor for {Tenant}";
}

/// <summary>The answer to an <see cref="IHomeCall"/>: a value for the peer, or a refusal.</summary>
internal sealed record GuestAnswer(string? Json, Refusal? Refusal = null, BookGrant? Grant = null) : IWire
{
    public JsonElement ValueOrThrow() => Refusal is null ? JsonElement.Parse(Json!) : throw new RefusedError(Refusal);

    public override string ToString() => "answer to a peer";
}

/// <summary>The caller's connection may read the core of this name while this intent is FUNDED.</summary>
internal sealed record BookGrant(string CoreName, IntentId Intent);

internal static class GuestWire
{
    public static IEnumerable<WireType> Types =>
    [
        new("guests.call", typeof(GuestCall)),
        new("guests.partner-question", typeof(PartnerQuestion)),
        new("guests.answer", typeof(GuestAnswer)),
    ];
}
