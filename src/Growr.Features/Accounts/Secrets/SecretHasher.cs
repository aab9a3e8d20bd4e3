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
    private readonly SemaphoreSlim _turns = new(Environment.ProcessorCount);
    private long _derived;

    /// <summary>How many secrets were derived so far: what a sign-in costs.</summary>
    public long Derived => Interlocked.Read(ref _derived);

    /// <summary>Written <c>argon2id$KiB$passes$salt$hash</c>, so that what is stored can still be read when the figures grow.</summary>
    public async Task<string> HashAsync(string user, string secret)
    {
        var salt = RandomNumberGenerator.GetBytes(SaltBytes);
        var hash = await DeriveAsync(user, TypedText.Composed(secret), salt, cost.MemoryKiB, cost.Passes);
        return string.Create(CultureInfo.InvariantCulture,
            $"{Name}${cost.MemoryKiB}${cost.Passes}${Convert.ToBase64String(salt)}${Convert.ToBase64String(hash)}");
    }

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
        if (stored?.Split('$') is not [Name, var memory, var passes, var salt, var hash])
        {
            await DeriveAsync(user, secret, new byte[SaltBytes], cost.MemoryKiB, cost.Passes);
            return false;
        }
        var derived = await DeriveAsync(user, secret, Convert.FromBase64String(salt), Number(memory), Number(passes));
        return CryptographicOperations.FixedTimeEquals(derived, Convert.FromBase64String(hash));
    }

    public void Dispose() => _turns.Dispose();

    private async Task<byte[]> DeriveAsync(string user, string secret, byte[] salt, int memoryKiB, int passes)
    {
        Interlocked.Increment(ref _derived);
        await _turns.WaitAsync();
        try
        {
            var argon = new Argon2id(new Argon2Parameters { DegreeOfParallelism = 1, MemorySize = memoryKiB, NumberOfPasses = passes });
            return await Task.Run(() => argon.DeriveBytes(keys.Peppered(user, secret), salt, HashBytes));
        }
        finally { _turns.Release(); }
    }

    private static int Number(string text) => int.Parse(text, NumberStyles.None, CultureInfo.InvariantCulture);

    private const string Name = "argon2id";
    private const int SaltBytes = 16;
    private const int HashBytes = 32;
}

/// <summary>What a new hash costs. No option changes it; only tests lower it.</summary>
internal sealed record HashCost(int MemoryKiB = 19 * 1024, int Passes = 2);
