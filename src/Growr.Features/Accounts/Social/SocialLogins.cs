using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts.Social;

/// <summary>
/// The third way in: an account elsewhere, by the authorization code flow with PKCE. An invited admin or investor whose verified address is the one that was invited comes
/// in and is known by the account from then on; an address alone never opens an account somebody has. What must be
/// known at the end is sealed into what the client keeps meanwhile, so that any member of a cluster can end it.
/// </summary>
internal sealed class SocialLogins(AccountsStore store, AccountKeys keys, UserAccounts users, SecondFactors factors, Logins logins, AttemptLimits doors, DoneCommands commands, IEnumerable<SocialProvider> providers, Func<TenantId, bool> isSuspended, TimeProvider clock) : IDisposable
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10);

    private readonly Dictionary<string, SocialTokens> _providers =
        providers.ToDictionary(one => one.Name, one => new SocialTokens(one, clock.Unchecked));

    /// <summary>Begins: where to send the person, and the secret with which the same client ends it.</summary>
    /// <param name="name">Of the provider.</param>
    /// <param name="redirectUri">Where the person comes back to.</param>
    public async Task<Answer<SocialStart>> BeginAsync(string name, string redirectUri)
    {
        if (!_providers.TryGetValue(name, out var tokens)) return new Refusal(Codes.NotFound, "No such provider.") { Field = "provider" };
        if (!tokens.Provider.RedirectUris.Contains(redirectUri))
            return new Refusal(Codes.Validation, "This redirect address is not set up on this node. Use one of the "
                + "provider's `redirectUris`.") { Field = "redirectUri" };
        string endpoint;
        try { endpoint = (await tokens.KnownAsync()).AuthorizationEndpoint; }
        catch (SocialException fault) { return RefusalOf(fault); }
        var pending = new Pending(name, redirectUri, Random(), Random(), Random(), clock.GetUtcNow() + Lifetime);
        var query = new Dictionary<string, string>
        {
            ["response_type"] = "code", ["client_id"] = tokens.Provider.ClientId, ["redirect_uri"] = redirectUri, ["scope"] = "openid email", ["state"] = pending.State, ["nonce"] = pending.Nonce,
            ["code_challenge"] = Base64Url.EncodeToString(SHA256.HashData(Encoding.ASCII.GetBytes(pending.Verifier))), ["code_challenge_method"] = "S256",
        };
        return new SocialStart($"{endpoint}{(endpoint.Contains('?', StringComparison.Ordinal) ? '&' : '?')}{string.Join('&', query.Select(pair => $"{pair.Key}={Uri.EscapeDataString(pair.Value)}"))}", Sealed(pending));
    }

    /// <summary>Ends it, once. Who is unknown, not invited or suspended here is told alike, but for a suspended person whom the account belongs to.</summary>
    /// <param name="loginKey">From <see cref="BeginAsync"/>; what others see of the way, the state, opens nothing.</param>
    /// <param name="state">As the provider gave it back.</param>
    /// <param name="code">The provider's.</param>
    /// <param name="secondFactor">Where there is one.</param>
    /// <param name="attempt">A repeat gets the same session.</param>
    public async Task<Answer<SignedIn>> EndAsync(string loginKey, string state, string code, string? secondFactor, Attempt attempt)
    {
        if (await logins.AgainAsync(attempt) is { } same) return same;
        if (Opened(loginKey) is not { } pending || !_providers.TryGetValue(pending.Provider, out var tokens)
            || clock.GetUtcNow() >= pending.EndsAt || !await TakeAsync(pending)
            || !OneTimeCodes.IsSame(Hash(pending.State), Hash(state)))
            return new Refusal(Codes.Unauthenticated,
                "This sign-in is unknown, or took more than ten minutes. Start again.");
        UserRow? found;
        try
        {
            var person = await tokens.ExchangeAsync(code, pending.RedirectUri, pending.Verifier, pending.Nonce);
            found = await FindAsync(person);
            // Only now: an account that is known here comes in whatever its address is, and also when the provider does not tell it.
            if (found is null && person.Email is null && await tokens.AskForEmailAsync(person) is { } email) found = await FindAsync(person with { Email = email });
        }
        catch (SocialException fault) { return RefusalOf(fault); }
        if (found is not { } row) return NotInvited;
        if (row.TotpSecret is not null)
        {
            var needed = new Refusal(Codes.Unauthenticated, "A code of your authenticator, or a recovery code, is "
                + "needed too. Start again.") { Field = "secondFactor" };
            if (secondFactor is null) return needed;
            var shown = await doors.GuessAsync<bool>(keys.Lookup("login second factor", row.Id), LockPolicy.Password, async () => await factors.UseAsync(row.Id, secondFactor) ? true : null, needed);
            if (shown is Answer<bool>.Refused no) return no.Refusal;
        }
        return await logins.BeginAsync(row, attempt);
    }

    public void Dispose()
    {
        foreach (var tokens in _providers.Values) tokens.Dispose();
    }

    private string Sealed(Pending pending) => keys.SealAlike(Place, Field, JsonSerializer.Serialize(pending));

    /// <summary>Null for what this node has not sealed.</summary>
    private Pending? Opened(string loginKey)
    {
        try
        {
            return JsonSerializer.Deserialize<Pending>(keys.OpenAlike(Place, Field, loginKey));
        }
        catch (Exception wrong) when (wrong is FormatException or CryptographicException)
        {
            return null;
        }
    }

    /// <returns>False the second time.</returns>
    private async Task<bool> TakeAsync(Pending pending)
    {
        var command = new CommandId($"social:{Hash(pending.State)[..40]}");
        return await store.DoAsync(db => commands.TakeAsync(db, command)) is Answer<bool>.Granted { Value: false };
    }

    /// <summary>Whom the account belongs to here; an invitation to its verified address becomes its own.</summary>
    private Task<UserRow?> FindAsync(SocialPerson person) => store.DoAsync(async db =>
    {
        var hash = keys.Lookup("account elsewhere", $"{person.Issuer}\n{person.Subject}");
        if (await db.SocialAccounts.FindAsync(hash) is { } known) return await db.Users.FindAsync(known.UserId);
        if (person.Email is null) return null;
        var contact = users.ContactHash(person.Email);
        var row = await db.Users.SingleOrDefaultAsync(one => one.ContactHash == contact);
        if (row is null || row.Type is not (UserType.OriginatorAdmin or UserType.Investor) || row.InvitationExpiresAt is not { } until || clock.GetUtcNow() >= until || isSuspended(new TenantId(row.TenantId))
            || UserLifecycle.After(row.Status, UserStep.Register) is not { } next) return null;
        (row.Status, row.InvitationHash, row.InvitationExpiresAt) = (next, null, null);
        row.Version++;
        db.SocialAccounts.Add(new SocialRow { Hash = hash, UserId = row.Id });
        return row;
    });

    private static Refusal RefusalOf(SocialException fault) => fault.IsOurs
        ? new Refusal(Codes.RailUnavailable, fault.Message) { Retryable = true }
        : new Refusal(Codes.Unauthenticated, fault.Message);

    private static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private static string Random() => Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(SecretBytes));

    private const int SecretBytes = 32;
    private const string Place = "sign-in elsewhere";
    private const string Field = "login key";

    private static readonly Refusal NotInvited = new(Codes.Forbidden,
        "This account cannot sign in here. Ask your organization for an invitation to its e-mail address.");

    private sealed record Pending(
        string Provider,
        string RedirectUri,
        string State,
        string Nonce,
        string Verifier,
        DateTimeOffset EndsAt
    );
}

/// <summary>The start of a sign-in with an account at another provider.</summary>
/// <param name="Url">Address to open in the person's browser.</param>
/// <param name="LoginKey">Secret of this client for `loginBySocial`. Never put it into an address.</param>
internal sealed record SocialStart(string Url, string LoginKey)
{
    public override string ToString() => "sign-in elsewhere";
}
