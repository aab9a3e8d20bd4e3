namespace Growr.Features.Nostr;

/// <summary>The numbers that NIP-01, NIP-57 and NIP-65 give to events.</summary>
internal static class EventKinds
{
    public const int Profile = 0;
    public const int Post = 1;
    public const int ZapRequest = 9734;
    public const int ZapReceipt = 9735;
    public const int RelayList = 10002;
}
