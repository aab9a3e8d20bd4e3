namespace Growr.Features.Relays;

/// <summary>Encrypts the content of events between two keys.</summary>
internal interface ITextCipher
{
    string Encrypt(string text);

    /// <returns>Null for a payload that cannot be read.</returns>
    string? Decrypt(string payload);
}
