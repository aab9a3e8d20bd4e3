using System.Text.Json;
using Growr.Features.Core.Store;
using Growr.Features.Relays;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Nostr.Gifts;

/// <summary>A gift by Lightning that a Nostr client has asked for.</summary>
/// <param name="PaymentHash">Hash of its invoice, which is the proof of its funding entry.</param>
/// <param name="Npub">The key that has signed the request.</param>
/// <param name="Amount">The amount, in SAT.</param>
/// <param name="Comment">A stranger's text, without phone numbers and e-mail addresses.</param>
/// <param name="AskedAt">When the invoice was made.</param>
/// <param name="PaidAt">When the organization's wallet got the money; null if it has not.</param>
internal sealed record Zap(
    string PaymentHash, string Npub, Money Amount, string Comment, DateTimeOffset AskedAt, DateTimeOffset? PaidAt)
{
    public static Task<Page<Zap>> PageAsync(Call call, IPaging paging, Func<AccountsDb, IQueryable<GiftRow>> gifts) =>
        paging.NewestAsync(async (before, count) => (await call.Get<AccountsStore>().DoAsync(db => gifts(db)
            .AsNoTracking().Where(row => row.Request != null && row.AskedAt < before)
            .OrderByDescending(row => row.AskedAt).Take(count).ToListAsync())).ConvertAll(Of), zap => zap.AskedAt);

    private static Zap Of(GiftRow row)
    {
        var request = JsonElement.Parse(row.Request!, new() { MaxDepth = StrictJson.DepthMax });
        return new(row.Hash, Nip19.Npub(request.Text("pubkey")!), new(row.Sat, Currency.Parse("SAT")),
            StrangerText.Shown(request.Text("content")!), row.AskedAt, row.PaidAt);
    }
}
