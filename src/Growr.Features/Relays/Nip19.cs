namespace Growr.Features.Relays;

/// <summary>Keys and IDs in the form that people copy (NIP-19).</summary>
internal static class Nip19
{
    public static string Npub(string publicKey) => Write("npub", Convert.FromHexString(publicKey));

    public static string Write(string prefix, byte[] bytes) => LongBech32.Write(prefix, LongBech32.GroupsOf(bytes));
}
