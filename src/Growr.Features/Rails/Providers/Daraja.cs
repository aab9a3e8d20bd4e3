using System.Globalization;
using System.Text;
using System.Text.Json;
using Growr.Actors.Rails;

namespace Growr.Features.Rails.Providers;

/// <summary>M-Pesa in Kenya, through Safaricom's Daraja API.</summary>
internal sealed class Daraja : IMoneyProvider
{
    public static readonly ProviderKind Kind = new("MPESA", "M-Pesa",
    [
        new("shortCode"),
        new("consumerKey", IsSecret: true),
        new("consumerSecret", IsSecret: true),
        new("passkey", IsSecret: true, IsRequired: false),
        new("payoutShortCode", IsRequired: false),
        new("initiatorName", IsRequired: false),
        new("securityCredential", IsSecret: true, IsRequired: false),
        new("pullNumber", IsRequired: false),
    ], account => new Daraja(account));

    private readonly ProviderAccount _account;
    private readonly ProviderApi _api;

    private Daraja(ProviderAccount account)
    {
        _account = account;
        _api = new ProviderApi(account, TokenRequest, IsTokenRefused);
    }

    public string? Paybill => _account.IsPayoutsOnly ? null : ShortCode;

    public string PayingAccount => PayoutShortCode;

    public bool MayPayFailed => false;

    private string ShortCode => _account.Settings["shortCode"];
    private string PayoutShortCode => Setting("payoutShortCode") ?? ShortCode;
    private string? PullNumber => Paybill is null ? null : Setting("pullNumber");
    private string? Initiator => Setting("initiatorName");
    private string? Credential => Setting("securityCredential");

    public bool Takes(OrderKind kind) => kind == OrderKind.Prompt
        ? Paybill is not null && Setting("passkey") is not null
        : Initiator is not null && Credential is not null;

    public string? FaultOf(Money amount) =>
        amount.Currency != DarajaJson.Shillings ? "M-Pesa moves only Kenyan shillings."
        : amount.MinorUnits % 100 != 0 ? "M-Pesa moves only whole shillings."
        : amount.MinorUnits is <= 0 or > CentsMax ? "M-Pesa moves from 1 to 250,000 shillings at a time."
        : null;

    public async Task<string?> ConnectAsync(Uri confirmation, CancellationToken stop)
    {
        if (ForbiddenWords.FirstOrDefault(word => Has(confirmation.AbsoluteUri, word)) is { } forbidden)
            return $"M-Pesa does not call addresses that contain \"{forbidden}\". Change the node's public URL.";
        if (!await _api.SignInAsync(stop))
            return "M-Pesa did not issue a token. Check the URL, the consumer key and the consumer secret.";
        return await RegisterPullAsync(confirmation, stop);
    }

    public async Task<RegistrationFault?> RegisterAsync(Uri validation, Uri confirmation, CancellationToken stop)
    {
        if (Paybill is null) return null;
        // "Completed": a payment is taken even while the node cannot be asked.
        var urls = new
        {
            ShortCode,
            ResponseType = "Completed",
            ConfirmationURL = confirmation.AbsoluteUri,
            ValidationURL = validation.AbsoluteUri,
        };
        var answer = await PostAsync("mpesa/c2b/v2/registerurl", urls, stop);
        // An app is entitled to one of the two versions, and the other refuses its token.
        if (answer.IsUnauthorized) answer = await PostAsync("mpesa/c2b/v1/registerurl", urls, stop);
        // They cannot be read back, so payments might be reported to somebody else.
        if (Has(MessageOf(answer), "already registered"))
            return _account.IsRegistered
                ? null
                : new("This short code already has URLs. Delete them in the Daraja portal and connect again, or "
                    + "connect for payouts only.");
        if (IsAccepted(answer) || (answer.IsSuccess && MessageOf(answer)?.ToUpperInvariant() == "SUCCESS"))
            return null;
        return CodeOf(answer) is null && answer.NotAccepted(null).Outcome == RailOutcome.Unknown
            ? new("M-Pesa did not say whether it has the node's addresses. Connect again with the same settings.",
                MayHaveWorked: true)
            : new($"M-Pesa did not register the node's addresses ({answer.Why(CodeOf(answer))}). Check the short "
                + "code.");
    }

    public async Task<RailNews> SendAsync(RailOrder order, CancellationToken stop)
    {
        if (WhyNot(order) is { } why) return new RailNews(RailOutcome.Refused) { Why = why };
        var answer = await (order.Kind switch
        {
            OrderKind.Prompt => PromptAsync(order, stop),
            OrderKind.Payout => PayAsync(order, stop),
            _ => ReverseAsync(order, stop),
        });
        if (IsAccepted(answer))
        {
            var ticket = ProviderJson.CodeOf(answer.Body.TextOf("CheckoutRequestID"));
            return new RailNews(RailOutcome.Waiting) { Ticket = ticket };
        }
        // The code of a duplicate is also that of other faults, so the words decide.
        return order.Kind == OrderKind.Payout && Has(MessageOf(answer), "duplicate")
            ? new RailNews(RailOutcome.Waiting)
            : answer.NotAccepted(CodeOf(answer));
    }

    public async Task<RailNews> AskAsync(RailOrder order, CancellationToken stop)
    {
        if (!Takes(order.Kind)) return new RailNews(RailOutcome.Unknown) { Why = "NOT_SET_UP" };
        if (order.Kind == OrderKind.Prompt) return await AskPromptAsync(order.Ticket, stop);
        var isPayout = order.Kind == OrderKind.Payout;
        var answer = await PostAsync("mpesa/transactionstatus/v1/query", new
        {
            Initiator,
            SecurityCredential = Credential,
            CommandID = "TransactionStatusQuery",
            TransactionID = isPayout ? "" : order.Reference,
            OriginalConversationID = isPayout ? order.Id.ToString() : "",
            PartyA = isPayout ? PayoutShortCode : ShortCode,
            IdentifierType = "4",
            ResultURL = CallbackOf(order, StatusEnding),
            QueueTimeOutURL = CallbackOf(order, TimeoutEnding),
            Remarks = "Status",
        }, stop);
        return IsAccepted(answer) ? new RailNews(RailOutcome.Waiting) : Unanswered(answer);
    }

    public async Task<IReadOnlyList<RailPayment>?> ListAsync(
        DateTimeOffset from, DateTimeOffset to, CancellationToken stop)
    {
        var payments = new List<RailPayment>();
        if (PullNumber is null) return payments;
        var seen = new HashSet<string?>();
        for (int page = 0, offset = 0; page < PagesMax; page++)
        {
            var answer = await PostAsync("pulltransactions/v1/query", new
            {
                ShortCode,
                StartDate = DarajaJson.Write(from, "yyyy-MM-dd HH:mm:ss"),
                EndDate = DarajaJson.Write(to, "yyyy-MM-dd HH:mm:ss"),
                OffSetValue = offset.ToString(CultureInfo.InvariantCulture),
            }, stop);
            var code = answer.Body.TextOf("ResponseCode");
            if (code == "1001" || Has(MessageOf(answer), "not have any")) return payments;
            if (!answer.IsSuccess || code != "1000") return null;
            var rows = answer.Body.Field("Response").Objects().ToList();
            var fresh = rows.Where(row => seen.Add(row.TextOf("transactionId"))).ToList();
            // The size of a page is not promised: the end is a page with nothing new.
            if (fresh.Count == 0) return payments;
            payments.AddRange(fresh.Select(DarajaJson.Pulled).OfType<RailPayment>());
            offset += rows.Count;
        }
        return null;
    }

    public RailNews? ReadNews(OrderKind kind, string ending, JsonElement body) => (kind, ending) switch
    {
        (OrderKind.Prompt, ResultEnding) => DarajaJson.Prompt(body.Field("Body").Field("stkCallback")),
        (OrderKind.Prompt, _) => null,
        (OrderKind.Payout or OrderKind.Return, ResultEnding) => DarajaJson.Result(kind, body.Field("Result")),
        (_, StatusEnding) => DarajaJson.Status(kind, body.Field("Result"), ShortCode),
        (_, TimeoutEnding) when body.ValueKind == JsonValueKind.Object => new RailNews(RailOutcome.Unknown),
        _ => null,
    };

    public RailPayment? ReadPayment(JsonElement body) =>
        body.TextOf("BusinessShortCode") == ShortCode ? DarajaJson.Payment(body) : null;

    public string Answer(bool isTaken) => isTaken
        ? """{"ResultCode":"0","ResultDesc":"Accepted"}"""
        : """{"ResultCode":"C2B00012","ResultDesc":"Rejected"}""";

    private async Task<string?> RegisterPullAsync(Uri confirmation, CancellationToken stop)
    {
        if (PullNumber is not { } number) return null;
        var answer = await PostAsync("pulltransactions/v1/register", new
        {
            ShortCode,
            RequestType = "Pull",
            NominatedNumber = number.TrimStart('+'),
            CallBackURL = confirmation.AbsoluteUri,
        }, stop);
        var status = answer.Body.TextOf("ResponseStatus") ?? answer.Body.TextOf("Response Status");
        return status is "1000" or "1001"
            ? null
            : $"M-Pesa did not register the pull number ({answer.Why(status ?? CodeOf(answer))}).";
    }

    private string? WhyNot(RailOrder order) => order.Kind switch
    {
        OrderKind.Check => "ONLY_ASKED",
        _ when !Takes(order.Kind) => "NOT_SET_UP",
        OrderKind.Return => order.Amount.Currency == DarajaJson.Shillings ? null : "INVALID_AMOUNT",
        _ when FaultOf(order.Amount) is not null => "INVALID_AMOUNT",
        _ => order.Phone is null ? "NO_PHONE" : null,
    };

    private Task<ProviderAnswer> PromptAsync(RailOrder order, CancellationToken stop)
    {
        var (password, timestamp) = PromptPassword();
        return PostAsync("mpesa/stkpush/v1/processrequest", new
        {
            BusinessShortCode = ShortCode,
            Password = password,
            Timestamp = timestamp,
            TransactionType = "CustomerPayBillOnline",
            Amount = ProviderJson.Write(order.Amount),
            PartyA = order.Phone?.TrimStart('+'),
            PartyB = ShortCode,
            PhoneNumber = order.Phone?.TrimStart('+'),
            CallBackURL = CallbackOf(order, ResultEnding),
            AccountReference = order.Reference,
            TransactionDesc = "Payment",
        }, stop);
    }

    private Task<ProviderAnswer> PayAsync(RailOrder order, CancellationToken stop) =>
        PostAsync("mpesa/b2c/v3/paymentrequest", new
        {
            OriginatorConversationID = order.Id.ToString(),
            InitiatorName = Initiator,
            SecurityCredential = Credential,
            CommandID = "BusinessPayment",
            Amount = ProviderJson.Write(order.Amount),
            Remarks = "Payout",
            PartyA = PayoutShortCode,
            PartyB = order.Phone?.TrimStart('+'),
            ResultURL = CallbackOf(order, ResultEnding),
            QueueTimeOutURL = CallbackOf(order, TimeoutEnding),
        }, stop);

    private Task<ProviderAnswer> ReverseAsync(RailOrder order, CancellationToken stop) =>
        PostAsync("mpesa/reversal/v1/request", new
        {
            Initiator,
            SecurityCredential = Credential,
            CommandID = "TransactionReversal",
            Remarks = "Return",
            TransactionID = order.Reference,
            Amount = ProviderJson.Write(order.Amount),
            ReceiverParty = ShortCode,
            RecieverIdentifierType = "11", // Daraja's spelling.
            ResultURL = CallbackOf(order, ResultEnding),
            QueueTimeOutURL = CallbackOf(order, TimeoutEnding),
        }, stop);

    private async Task<RailNews> AskPromptAsync(string? ticket, CancellationToken stop)
    {
        if (ticket is null) return new RailNews(RailOutcome.Unknown) { Why = "NO_TICKET" };
        var (password, timestamp) = PromptPassword();
        var answer = await PostAsync("mpesa/stkpushquery/v1/query", new
        {
            BusinessShortCode = ShortCode,
            Password = password,
            Timestamp = timestamp,
            CheckoutRequestID = ticket,
        }, stop);
        var news = CodeOf(answer) == DarajaJson.StillProcessing && Has(MessageOf(answer), "being processed")
            ? new RailNews(RailOutcome.Waiting)
            : IsAccepted(answer) ? DarajaJson.Prompt(answer.Body) : null;
        return (news ?? Unanswered(answer)) with { Ticket = ticket };
    }

    private (string Password, string Timestamp) PromptPassword()
    {
        var timestamp = DarajaJson.Write(_account.Clock.GetUtcNow(), "yyyyMMddHHmmss");
        return (Convert.ToBase64String(Encoding.UTF8.GetBytes(ShortCode + Setting("passkey") + timestamp)), timestamp);
    }

    private Task<ProviderAnswer> PostAsync(string path, object body, CancellationToken stop) => _api.SendAsync(
        () => new HttpRequestMessage(HttpMethod.Post, new Uri(_account.Url, path)) { Content = ProviderApi.Json(body) },
        stop);

    private HttpRequestMessage TokenRequest() =>
        new(HttpMethod.Get, new Uri(_account.Url, "oauth/v1/generate?grant_type=client_credentials"))
        {
            Headers =
            {
                Authorization = ProviderApi.Basic(
                    _account.Settings["consumerKey"], _account.Settings["consumerSecret"]),
            },
        };

    private string? Setting(string name) => _account.Settings.GetValueOrDefault(name);

    // Depending on the endpoint, an expired token is a 401, a 404 or a 400.
    private static bool IsTokenRefused(ProviderAnswer answer) =>
        answer.Status == 401 || CodeOf(answer) is "404.001.03" or "400.003.01";

    private static bool IsAccepted(ProviderAnswer answer) =>
        answer.IsSuccess && DarajaJson.IsZero(answer.Body.TextOf("ResponseCode"));

    private static RailNews Unanswered(ProviderAnswer answer) =>
        new(RailOutcome.Unknown) { Why = answer.Why(CodeOf(answer)) };

    private static string? CodeOf(ProviderAnswer answer) =>
        answer.Body.TextOf("errorCode") ?? answer.Body.TextOf("ResponseCode");

    private static string? MessageOf(ProviderAnswer answer) => answer.Body.TextOf("errorMessage")
        ?? answer.Body.TextOf("ResponseDescription") ?? answer.Body.TextOf("ResponseMessage");

    private static bool Has(string? text, string words) =>
        text is not null && text.Contains(words, StringComparison.OrdinalIgnoreCase);

    private static string CallbackOf(RailOrder order, string ending) => order.Callback.AbsoluteUri + ending;

    internal const string ResultEnding = "result";
    internal const string TimeoutEnding = "timeout";
    internal const string StatusEnding = "status";
    private const long CentsMax = 250_000 * 100;
    private const int PagesMax = 1000;
    private static readonly string[] ForbiddenWords = ["mpesa", "m-pesa", "safaricom", "exe", "cmd", "sql", "query"];
}
