using System.Text.Json;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Investing;
using Growr.Features.Accounts;
using Growr.Features.Investing;

namespace Growr.Features.Network.Guests;

/// <summary>A <see cref="GuestCall"/> while its organization answers it.</summary>
/// <param name="Sent">Where it came from.</param>
/// <param name="Signed">What it says.</param>
/// <param name="Call">It acts as the guest.</param>
/// <param name="Account">The guest; null for a DID that the organization has not met.</param>
internal sealed record GuestRequest(GuestCall Sent, InvestCall Signed, Call Call, Guest? Account)
{
    /// <summary>Reads the arguments that a record has, and ignores the others.</summary>
    /// <exception cref="RefusedError">VALIDATION.</exception>
    public T Arguments<T>()
    {
        try { return (Signed.Arguments ?? []).Deserialize<T>(PeerJson.Options)!; }
        catch (JsonException wrong)
        {
            Call.Get<NetworkMetrics>().Refused("call");
            throw RefusedError.Invalid(wrong.Path is { Length: > 2 } path ? path[2..] : "arguments",
                "This value cannot be read. See the description of its type.");
        }
    }

    /// <summary>Who the investor says they are.</summary>
    /// <exception cref="RefusedError">VALIDATION.</exception>
    public Guest Claimed()
    {
        var (name, contact, company) = Arguments<OwnWord>();
        Input.Plain(contact);
        return new(Signed.Investor, name is null ? null : NewMember.Checked(name),
            contact is null ? null : Input.Words(contact), Sent.Node)
        {
            Company = company?.Checked("company"),
        };
    }

    /// <summary>Runs a use case as the guest.</summary>
    public Task<T> DoAsync<T>(Command<T> step) => Call.Gate.DoAsync(Call.Caller, Signed.CommandId!.Value.Value, step);

    private sealed record OwnWord(string? Name = null, string? Contact = null, InvestorProfile? Company = null);
}
