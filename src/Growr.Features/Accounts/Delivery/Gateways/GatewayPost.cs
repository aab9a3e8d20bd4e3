using System.Net;
using System.Text.Json;
using Growr.Node.Outbound;

namespace Growr.Features.Accounts.Delivery.Gateways;

/// <summary>
/// Sends text messages through a gateway that the node knows by name. These have no idempotency key, so a message that
/// was certainly not taken is told from one that is <see cref="MessageProblem.Unconfirmed"/>.
/// </summary>
internal sealed class GatewayPost(ISmsGateway gateway, SmsSettings settings, string? reportsTo) : IPost
{
    // Shorter than the outbox waits, which cannot know whether the request has left.
    private readonly HttpClient _http = OperatorHttp.To(settings.Url, Outbox.NowWithin - TimeSpan.FromSeconds(2));

    public Channel Channel => Channel.Sms;

    public async Task<string?> SendAsync(Contact to, Letter letter, string id, CancellationToken stop)
    {
        var from = letter.From ?? (letter.IsNews ? settings.From : settings.CodesFrom ?? settings.From);
        var (path, header, fields) = gateway.Request(settings, from, to.Reached, letter.Text, reportsTo);
        using var form = new WatchedForm(fields);
        using var request = new HttpRequestMessage(HttpMethod.Post, $"{settings.Url.AbsoluteUri.TrimEnd('/')}/{path}")
        {
            Content = form,
            Headers = { { header.Name, header.Value }, { "Accept", "application/json" } },
        };
        try
        {
            using var answer = await _http.SendAsync(request, stop);
            var status = (int)answer.StatusCode;
            return gateway.ReadAnswer(JsonIn(await answer.Content.ReadAsByteArrayAsync(stop))) switch
            {
                SmsAnswer.Taken taken => taken.Id,
                SmsAnswer.Failed failed => throw Fault(failed.Problem, failed.Code, answer),
                _ => throw Fault(ProblemOf(status), $"HTTP {status}", answer),
            };
        }
        catch (Exception fault) when (fault is HttpRequestException or InvalidDataException
            || (fault is OperationCanceledException && !stop.IsCancellationRequested))
        {
            throw Fault(form.HasLeft ? MessageProblem.Unconfirmed : MessageProblem.GatewayUnavailable,
                fault is HttpRequestException failed ? $"{failed.HttpRequestError}" : fault.GetType().Name, null);
        }
    }

    public void Dispose() => _http.Dispose();

    private static JsonElement JsonIn(byte[] body)
    {
        try { return JsonSerializer.Deserialize<JsonElement>(body); }
        // Proxies answer with pages, and Africa's Talking refuses a key in plain text: the status decides.
        catch (JsonException) { return default; }
    }

    private static MessageProblem ProblemOf(int status) => status switch
    {
        408 or 429 or 503 => MessageProblem.GatewayUnavailable,
        >= 300 and < 500 => MessageProblem.WrongSettings,
        _ => MessageProblem.Unconfirmed,
    };

    private UndeliveredException Fault(MessageProblem problem, string code, HttpResponseMessage? answer)
    {
        var (why, isFinal) = problem switch
        {
            MessageProblem.Blocked => ("the phone has blocked this sender", true),
            MessageProblem.InvalidNumber => ("the number cannot receive text messages", true),
            MessageProblem.NoCredit => ("the account with the SMS gateway has no credit or is suspended", false),
            MessageProblem.WrongSettings => ("the SMS gateway refuses the node's settings", false),
            MessageProblem.GatewayUnavailable => ("the SMS gateway is busy or could not be reached", false),
            MessageProblem.Unconfirmed => ("the SMS gateway gave no clear answer and may still send it", false),
            _ => ("the SMS gateway has rejected it", true),
        };
        return new($"{why} ({gateway.Name}: {code})", isFinal)
        {
            Problem = problem,
            NotBefore = answer is null ? null : SmsPost.RetryAfter(answer),
        };
    }

    /// <summary>A form that knows whether it was written to a connection.</summary>
    private sealed class WatchedForm(Dictionary<string, string?> fields) : FormUrlEncodedContent(
        fields.Where(one => one.Value is not null).Select(one => KeyValuePair.Create(one.Key, one.Value!)))
    {
        public bool HasLeft { get; private set; }

        protected override Task SerializeToStreamAsync(
            Stream stream, TransportContext? context, CancellationToken cancellationToken)
        {
            HasLeft = true;
            return base.SerializeToStreamAsync(stream, context, cancellationToken);
        }
    }
}
