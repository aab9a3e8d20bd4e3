using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Accounts;

/// <summary>What the ways in share.</summary>
internal static class SigningIn
{
    /// <summary>Where somebody comes from is not known yet, so the number needs its country code.</summary>
    public static async Task<Contact> PhoneAsync(this Call call, string phone) =>
        await call.Get<UserAccounts>().KnownAsync(phone) ?? Input.Phone(phone, country: null);

    /// <summary>Registers an invited person, and begins a session.</summary>
    public static async Task<SignedInView> RegisterAsync(
        this Call call, UserType type, Contact contact, string code, string secret, InvestorProfile? profile = null) =>
        await call.EnterAsync(
            (await call.Get<UserAccounts>().RegisterAsync(contact, [type], code, secret, call.Attempt, profile))
                .OrThrow());

    /// <summary>Begins a session for somebody who has just shown a code.</summary>
    public static async Task<SignedInView> EnterAsync(this Call call, User user)
    {
        // An admin whom the operator has invited needs no confirmation.
        if (user.Type == UserType.OriginatorAdmin)
            await call.Get<PolicyChanges>().CountAsync(user, new(user.Id.Value));
        return (await call.Get<Logins>().BeginAsync(user.Id, Proof.Registration, call.Attempt)).Shown();
    }

    public static SignedInView Shown(this Answer<SignedIn> answer) => SignedInView.Of(answer.OrThrow());

    /// <summary>A change of an account that has ended its sessions: their live parts end, too.</summary>
    public static async Task<T> EndingSessionsAsync<T>(
        this Call call, Answer<(T Result, IReadOnlyList<EntityId> Ended)> change)
    {
        var (result, ended) = change.OrThrow();
        await call.Get<Logins>().EndLiveAsync(ended);
        return result;
    }
}
