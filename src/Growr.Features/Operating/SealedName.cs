using System.Security.Cryptography;
using System.Text.Json;
using Growr.Features.Core.Store;

namespace Growr.Features.Operating;

/// <summary>The encrypted name that every account has. It shows whether some keys belong to the accounts.</summary>
internal sealed record SealedName(string TenantId, string Id, byte[] Box) : ISealedRow
{
    public bool OpensWith(AccountKeys keys)
    {
        try { return keys.Open(this, "name", Box) is not null; }
        catch (Exception fault) when (fault is CryptographicException or JsonException) { return false; }
    }
}
