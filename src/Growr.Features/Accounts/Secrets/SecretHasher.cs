using System.Globalization;
using System.Security.Cryptography;
using NSec.Cryptography;

namespace Growr.Features.Accounts;

/// <summary>
/// Argon2id over peppered PINs and passwords, off the threads that serve requests and a few at a time: each takes 19 MiB for some tens of
/// milliseconds. Whoever has no secret yet, or does not exist, costs the same.
/// </summary>
internal sealed class SecretHasher(AccountKeys keys, HashCost cost) : IDisposable
{
    /// <summary>How a hash with the node's pepper begins.</summary>
    public const string SharedPrefix = $"{Name}$";

    /// <summary>No secret fits this hash, and its owner gets a new one as after forgetting it.</summary>
    public const string Lost = "lost$$";

    private readonly SemaphoreSlim _turns = new(Environment.ProcessorCount);
    private long _derived;

    /// <summary>How many secrets were derived so far: what a sign-in costs.</summary>
    public long Derived => Interlocked.Read(ref _derived);

    /// <summary>Written <c>argon2id$KiB$passes$salt$hash</c>, so that what is stored can still be read when the figures grow.</summary>
    /// <remarks>With an organization's own pepper it begins <c>argon2id@ID$</c>, or <c>argon2id@ID#N$</c> after N
    /// renewals.</remarks>
    public Task<string> HashAsync(TenantId tenant, string user, string secret) =>
        HashAsync(PepperOf(tenant), user, secret, RandomNumberGenerator.GetBytes(SaltBytes));

    /// <summary>
    /// Hashes a secret that was just proven again, with its organization's newest pepper. The salt stays, because a new
    /// salt ends the dialogues and sign-ins that are under way.
    /// </summary>
    /// <returns>Null if the hash stays as it is.</returns>
    public async Task<string?> RehashAsync(TenantId tenant, string user, string secret, string stored) =>
        PepperOf(tenant) is { Owner: not null } newest && !stored.StartsWith($"{newest}$", StringComparison.Ordinal)
            ? await HashAsync(newest, user, secret, Convert.FromBase64String(SaltOf(stored)!))
            : null;

    /// <summary>The salt changes whenever somebody chooses a secret.</summary>
    public static string? SaltOf(string? stored) => stored?.Split('$')[^2];

    /// <param name="user">Whose it is; any text when there is no such user.</param>
    /// <param name="secret">What was typed.</param>
    /// <param name="stored">What is stored; null when nothing is.</param>
    public async Task<bool> IsRightAsync(string user, string secret, string? stored)
    {
        // Earlier releases stored accents as they were typed, with their letters or apart from them.
        foreach (var form in new[] { TypedText.Composed(secret), secret }.Distinct())
            if (await IsStoredAsync(user, form, stored)) return true;
        return false;
    }

    private async Task<bool> IsStoredAsync(string user, string secret, string? stored)
    {
        if (stored?.Split('$') is not [var name, var memory, var passes, var salt, var hash])
        {
            await DeriveAsync(Pepper.OfNode, user, secret, new byte[SaltBytes], cost.MemoryKiB, cost.Passes);
            return false;
        }
        var derived = await DeriveAsync(
            Pepper.Named(name), user, secret, Convert.FromBase64String(salt), Number(memory), Number(passes));
        return CryptographicOperations.FixedTimeEquals(derived, Convert.FromBase64String(hash));
    }

    public void Dispose() => _turns.Dispose();

    private Pepper PepperOf(TenantId tenant) =>
        tenant == UserAccounts.NodeTenant ? Pepper.OfNode : new(tenant, keys.RenewalsOf(tenant));

    private async Task<string> HashAsync(Pepper pepper, string user, string secret, byte[] salt)
    {
        var hash = await DeriveAsync(pepper, user, TypedText.Composed(secret), salt, cost.MemoryKiB, cost.Passes);
        return string.Create(CultureInfo.InvariantCulture,
            $"{pepper}${cost.MemoryKiB}${cost.Passes}${Convert.ToBase64String(salt)}${Convert.ToBase64String(hash)}");
    }

    private async Task<byte[]> DeriveAsync(
        Pepper pepper, string user, string secret, byte[] salt, int memoryKiB, int passes)
    {
        Interlocked.Increment(ref _derived);
        await _turns.WaitAsync();
        try
        {
            var argon = new Argon2id(new Argon2Parameters { DegreeOfParallelism = 1, MemorySize = memoryKiB, NumberOfPasses = passes });
            return await Task.Run(() =>
                argon.DeriveBytes(keys.Peppered(pepper.Owner, pepper.Renewals, user, secret), salt, HashBytes));
        }
        finally { _turns.Release(); }
    }

    private static int Number(string text) => int.Parse(text, NumberStyles.None, CultureInfo.InvariantCulture);

    private const string Name = "argon2id";
    private const int SaltBytes = 16;
    private const int HashBytes = 32;

    private sealed record Pepper(TenantId? Owner, int Renewals)
    {
        public static Pepper OfNode { get; } = new(null, 0);

        public static Pepper Named(string name) => name.Split('@', '#') switch
        {
            [_, var owner, var renewals] => new(new TenantId(owner), Number(renewals)),
            [_, var owner] => new(new TenantId(owner), 0),
            _ => OfNode,
        };

        public override string ToString() =>
            Owner is null ? Name : Renewals == 0 ? $"{Name}@{Owner}" : $"{Name}@{Owner}#{Renewals}";
    }
}

/// <summary>What a new hash costs. No option changes it; only tests lower it.</summary>
internal sealed record HashCost(int MemoryKiB = 19 * 1024, int Passes = 2);
