using System.Net.Http.Headers;
using System.Net.Http.Json;
using Growr.Node.Outbound;

namespace Growr.Features.Accounts.Delivery;

/// <summary>A gateway of text messages: takes JSON <c>{"to", "text"}</c> by POST and answers 2xx when it has it. The header <c>Idempotency-Key</c> tells repeats.</summary>
internal sealed class SmsPost(SmsSettings settings) : IPost
{
    private readonly HttpClient _http = OperatorHttp.To(settings.Url, within: TimeSpan.FromSeconds(20));

    public Channel Channel => Channel.Sms;

    public async Task SendAsync(Contact to, Letter letter, string id, CancellationToken stop)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, settings.Url) { Content = JsonContent.Create(new { to = to.Reached, text = letter.Text }) };
        request.Headers.Add("Idempotency-Key", id);
        if (settings.Token is { } token) request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token);
        try
        {
            using var answer = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, stop);
            var status = (int)answer.StatusCode;
            if (!answer.IsSuccessStatusCode) throw new UndeliveredException($"the SMS gateway answered {status}", isFinal: status is >= 400 and < 500 && !Temporary.Contains(status)) { NotBefore = RetryAfter(answer) };
        }
        catch (Exception fault) when (fault is HttpRequestException || fault is OperationCanceledException && !stop.IsCancellationRequested)
        {
            throw new UndeliveredException($"the SMS gateway could not be reached ({fault.GetType().Name})",
                isFinal: false, fault);
        }
    }

    public void Dispose() => _http.Dispose();

    private static TimeSpan? RetryAfter(HttpResponseMessage answer) => answer.Headers.RetryAfter switch
    {
        { Delta: { } wait } => wait,
        // By the gateway's clock where it tells it: ours may differ.
        { Date: { } until } => until - (answer.Headers.Date ?? TimeProvider.System.GetUtcNow()),
        _ => null,
    };

    /// <summary>
    /// What may be taken later, although it counts as the client's fault: the node's token or account has to be put right (401, 402, 403, 407), the address has (404, 405, 410), the first
    /// request under the same Idempotency-Key is still under way (409), or it was too slow, early or much (408, 425, 429).
    /// </summary>
    private static readonly int[] Temporary = [401, 402, 403, 404, 405, 407, 408, 409, 410, 425, 429];
}
