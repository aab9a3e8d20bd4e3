using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Growr.Node.Outbound;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>Whom to pay: a Lightning address (LUD-16), an LNURL (LUD-06) or an invoice.</summary>
/// <param name="Text">In its one form.</param>
/// <param name="Service">Where invoices are asked for; null for an invoice.</param>
/// <param name="Invoice">Null for an address or an LNURL.</param>
internal sealed partial record LightningTarget(string Text, Uri? Service, Bolt11? Invoice = null)
{
    /// <summary>Null for anything else.</summary>
    public static LightningTarget? Read(string typed)
    {
        var text = typed.Trim();
        if (!Ascii.IsValid(text)) return null;
        if (text.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase)) text = text[Scheme.Length..];
        var lower = text.ToLowerInvariant();
        if (Address().Match(lower) is { Success: true, Groups: var parts })
            return At($"https://{parts[2].Value}/.well-known/lnurlp/{parts[1].Value}");
        if (LongBech32.Read(text) is ("lnurl", var groups))
            return At(Encoding.UTF8.GetString(LongBech32.BytesOf(groups)));
        return Bolt11.Read(text) is { } invoice ? new(lower, null, invoice) : null;

        LightningTarget? At(string url) => UrlOf(url) is { } service ? new(lower, service) : null;
    }

    /// <summary>
    /// Gets an invoice, which the caller must check. Its description hash is not compared with the service's metadata:
    /// both come from the same place, and widely used services do not make them agree.
    /// </summary>
    public async Task<Answer<Bolt11>> FetchAsync(long msat, OutsideWeb web, CancellationToken stop)
    {
        if (Service is null) return Invoice!;
        if (await GetAsync(Service) is not { } terms) return NotReached;
        if (terms.TextOf("tag") != "payRequest" || UrlOf(terms.TextOf("callback")) is not { } callback
            || !web.MayAsk(callback)) return NoInvoice;
        if (msat < terms.NumberOf("minSendable") || msat > terms.NumberOf("maxSendable"))
            return new Refusal(Codes.Validation, "The payee's wallet does not take this amount. Pay in another way.");
        var query = callback.Query.Length > 1 ? $"{callback.Query}&amount={msat}" : $"amount={msat}";
        if (await GetAsync(new UriBuilder(callback) { Query = query }.Uri) is not { } answer) return NotReached;
        return Bolt11.Read(answer.TextOf("pr")) is { } invoice ? invoice : NoInvoice;

        async Task<JsonElement?> GetAsync(Uri place) =>
            await web.AskAsync(() => new(HttpMethod.Get, place), AnswerBytesMax, AnswerWithin).WaitAsync(stop)
                is { Status: < HttpStatusCode.InternalServerError and not HttpStatusCode.TooManyRequests } said
                ? ProviderJson.Parse(said.Text)
                : null;
    }

    public override string ToString() => nameof(LightningTarget);

    private static Uri? UrlOf(string? text) => text?.Length <= UrlCharsMax
        && Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "https" or "http" ? url : null;

    private static Refusal NotReached =>
        NwcAnswer.Unavailable("The payee's Lightning address does not answer. Try again later.");

    private static Refusal NoInvoice =>
        new(Codes.Validation, "The payee's Lightning address gives no invoice. Check it with the payee.");

    [GeneratedRegex(@"^([a-z0-9_][a-z0-9_.+-]{0,99})@((?:[a-z0-9-]{1,63}\.){1,6}[a-z0-9-]{1,63}(?::[0-9]{1,5})?)$")]
    private static partial Regex Address();

    public const string Scheme = "lightning:";

    /// <summary>The metadata may contain a picture.</summary>
    private const int AnswerBytesMax = 256 * 1024;
    private const int UrlCharsMax = 2000;
    private static readonly TimeSpan AnswerWithin = TimeSpan.FromSeconds(10);
}
