using System.Net.Http.Headers;
using System.Net.Http.Json;
using Growr.Node.Outbound;

namespace Growr.Features.Accounts.Delivery;

/// <summary>A gateway of text messages: takes JSON <c>{"to", "text"}</c> by POST and answers 2xx when it has it. The header <c>Idempotency-Key</c> tells repeats.</summary>
internal sealed class SmsPost(SmsSettings settings) : IPost
{
    private readonly HttpClient _http = OperatorHttp.To(settings.Url, within: TimeSpan.FromSeconds(20));

    public Channel Channel => Channel.Sms;

    public async Task<string?> SendAsync(Contact to, Letter letter, string id, CancellationToken stop)
    {
        var fields = new Dictionary<string, string> { ["to"] = to.Reached, ["text"] = letter.Text };
        if (letter.From is { } from)
            fields["from"] = from;
        using var request = new HttpRequestMessage(HttpMethod.Post, settings.Url);
        request.Content = JsonContent.Create(fields);
        request.Headers.Add("Idempotency-Key", id);
        if (settings.Token is { Length: > 0 } token)
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token);
        try
        {
            using var answer = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, stop);
            var status = (int)answer.StatusCode;
            if (answer.IsSuccessStatusCode) return null;
            var problem = ProblemOf(status);
            throw new UndeliveredException($"the SMS gateway answered {status}", problem == MessageProblem.Rejected)
            {
                Problem = problem,
                NotBefore = RetryAfter(answer),
                MayHaveArrived = status is 409 or (>= 500 and not 503),
            };
        }
        catch (Exception fault) when (fault is HttpRequestException || fault is OperationCanceledException && !stop.IsCancellationRequested)
        {
            throw new UndeliveredException($"the SMS gateway could not be reached ({fault.GetType().Name})",
                isFinal: false, fault)
            {
                MayHaveArrived =
                    fault is not HttpRequestException { HttpRequestError: HttpRequestError.ConnectionError },
            };
        }
    }

    public void Dispose() => _http.Dispose();

    internal static TimeSpan? RetryAfter(HttpResponseMessage answer) => answer.Headers.RetryAfter switch
    {
        { Delta: { } wait } => wait,
        // By the gateway's clock where it tells it: ours may differ.
        { Date: { } until } => until - (answer.Headers.Date ?? TimeProvider.System.GetUtcNow()),
        _ => null,
    };

    private static MessageProblem ProblemOf(int status) => status switch
    {
        402 => MessageProblem.NoCredit,
        401 or 403 or 404 or 405 or 407 or 410 => MessageProblem.WrongSettings,
        // 409: the first request with the same Idempotency-Key is still under way.
        < 400 or 408 or 409 or 425 or 429 or >= 500 => MessageProblem.GatewayUnavailable,
        _ => MessageProblem.Rejected,
    };
}
