using System.Globalization;
using System.Text;
using System.Text.Json;
using Growr.Actors.Rails;
using static Growr.Features.Rails.Providers.DarajaAnswers;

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
        new("payoutConsumerKey", IsSecret: true, IsRequired: false),
        new("payoutConsumerSecret", IsSecret: true, IsRequired: false),
        new("payoutInitiatorName", IsRequired: false),
        new("payoutSecurityCredential", IsSecret: true, IsRequired: false),
    ], account => new Daraja(account));

    private readonly ProviderAccount _account;
    private readonly ProviderApi _api;
    private readonly ProviderApi _payoutApi;

    private Daraja(ProviderAccount account)
    {
        _account = account;
        _api = new(account, () => TokenRequest("consumerKey", "consumerSecret"), IsTokenRefused);
        // One app has one token: a new one may end the previous one.
        _payoutApi = Setting("payoutConsumerKey") is { } key && key != Setting("consumerKey")
            ? new(account, () => TokenRequest("payoutConsumerKey", "payoutConsumerSecret"), IsTokenRefused)
            : _api;
    }

    public string? Paybill => _account.IsPayoutsOnly ? null : ShortCode;

    public string PayingAccount => PayoutShortCode;

    public string CollectingAccount => ShortCode;

    public bool MayPayFailed => false;

    private string ShortCode => _account.Settings["shortCode"];
    private string PayoutShortCode => Setting("payoutShortCode") ?? ShortCode;
    private string? PullNumber => Paybill is null ? null : Setting("pullNumber");
    private string? Initiator => Setting("initiatorName");
    private string? Credential => Setting("securityCredential");
    private string? PayoutInitiator => Setting("payoutInitiatorName") ?? Initiator;
    private string? PayoutCredential => Setting("payoutSecurityCredential") ?? Credential;

    // The sandbox cannot list payments, and a simulator on this machine has no real ones.
    private bool IsLive => _account.Url is { IsLoopback: false, Host: not SandboxHost };
    private bool LacksPullNumber => IsLive && Paybill is not null && PullNumber is null;

    public bool Takes(OrderKind kind) => kind switch
    {
        OrderKind.Prompt => Paybill is not null && Setting("passkey") is not null,
        OrderKind.Payout => PayoutInitiator is not null && PayoutCredential is not null,
        _ => Initiator is not null && Credential is not null,
    };

    public string? OperatorOf(OrderKind kind) => kind switch
    {
        OrderKind.Prompt => null,
        OrderKind.Payout => $"{PayoutShortCode} {PayoutInitiator}",
        _ => $"{ShortCode} {Initiator}",
    };

    public string? FaultOf(Money amount, OrderKind kind) =>
        amount.Currency != DarajaJson.Shillings ? "M-Pesa moves only Kenyan shillings."
        : amount.MinorUnits % 100 != 0 ? "M-Pesa moves only whole shillings."
        : amount.MinorUnits is <= 0 or > CentsMax ? "M-Pesa moves from 1 to 250,000 shillings at a time."
        : kind == OrderKind.Payout && amount.MinorUnits < PayoutCentsMin ? "M-Pesa pays out no less than 10 shillings."
        : null;

    public async Task<string?> ConnectAsync(Uri confirmation, CancellationToken stop)
    {
        if (LacksPullNumber)
            return "A live paybill needs its pull number, so that payments whose report is lost are found. Enter the "
                + "phone number that is registered with the short code.";
        if (ForbiddenWords.FirstOrDefault(word => Has(confirmation.AbsoluteUri, word)) is { } forbidden)
            return $"M-Pesa does not call addresses that contain \"{forbidden}\". Change the node's public URL.";
        if (!_account.Web.MayAsk(confirmation) || HasLocalName(confirmation))
            return "M-Pesa cannot reach this node. Its public URL needs https and a name on the internet.";
        if ((Setting("payoutConsumerKey") is null) != (Setting("payoutConsumerSecret") is null)
            || (Setting("payoutInitiatorName") is null) != (Setting("payoutSecurityCredential") is null))
            return "For payouts, enter a key together with its secret, and an operator together with its credential.";
        if (!await _api.SignInAsync(stop))
            return "M-Pesa did not issue a token. Check the URL, the consumer key and the consumer secret.";
        if (!await _payoutApi.SignInAsync(stop))
            return "M-Pesa did not issue a token for payouts. Check their consumer key and consumer secret.";
        if (Takes(OrderKind.Prompt) && await AskPromptAsync(NoTicket, stop) is { Cause: RefusalCause.Passkey })
            return RefusalCause.Passkey.Advice();
        return await RegisterPullAsync(confirmation, stop);
    }

    public async Task<RailNews> TryAsync(RailOrder order, CancellationToken stop)
    {
        if (order.Kind != OrderKind.Payout) return await AskAsync(order with { Reference = NoReceipt }, stop);
        // The gateway looks at the app's rights first. Without a payee and an amount nothing can be paid.
        var empty = Unanswered(await PostAsync(PayoutPath, new { }, stop, _payoutApi));
        // Each wrong password counts towards a lock, so an operator that checks have tried is not tried again.
        return empty.Cause is RefusalCause.Keys or RefusalCause.NotAllowed
            || (Paybill is not null && OperatorOf(OrderKind.Payout) == OperatorOf(OrderKind.Check))
                ? empty
                : await AskAsync(order, stop);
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
        if (order.Kind == OrderKind.Prompt && Has(MessageOf(answer), "unable to lock subscriber"))
            return new RailNews(RailOutcome.NotSent) { IsPhoneBusy = true };
        // The code of a duplicate is also that of other faults, so the words decide.
        return order.Kind == OrderKind.Payout && Has(MessageOf(answer), "duplicate")
            ? new RailNews(RailOutcome.Waiting)
            : NotAccepted(answer);
    }

    public async Task<RailNews> AskAsync(RailOrder order, CancellationToken stop)
    {
        if (!Takes(order.Kind)) return new RailNews(RailOutcome.Unknown) { Why = "NOT_SET_UP" };
        if (order.Kind == OrderKind.Prompt) return await AskPromptAsync(order.Ticket, stop);
        var isPayout = order.Kind == OrderKind.Payout;
        var answer = await PostAsync("mpesa/transactionstatus/v1/query", new
        {
            Initiator = isPayout ? PayoutInitiator : Initiator,
            SecurityCredential = isPayout ? PayoutCredential : Credential,
            CommandID = "TransactionStatusQuery",
            TransactionID = isPayout ? "" : order.Reference,
            OriginalConversationID = isPayout ? order.Id.ToString() : "",
            PartyA = isPayout ? PayoutShortCode : ShortCode,
            IdentifierType = "4",
            ResultURL = CallbackOf(order, StatusEnding),
            QueueTimeOutURL = CallbackOf(order, TimeoutEnding),
            Remarks = "Status",
        }, stop, isPayout ? _payoutApi : _api);
        return IsAccepted(answer) ? new RailNews(RailOutcome.Waiting) : Unanswered(answer);
    }

    public async Task<IReadOnlyList<RailPayment>?> ListAsync(
        DateTimeOffset from, DateTimeOffset to, CancellationToken stop)
    {
        var payments = new List<RailPayment>();
        if (PullNumber is null) return LacksPullNumber ? null : payments;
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

    public IReadOnlyList<OrderKind> Balances => Paybill is null ? [OrderKind.Payout]
        : PayoutShortCode == ShortCode ? [OrderKind.Check]
        : [OrderKind.Check, OrderKind.Payout];

    public async Task<RailNews> AskBalanceAsync(RailOrder order, CancellationToken stop)
    {
        if (!Takes(order.Kind))
            return new RailNews(RailOutcome.Unknown) { Why = "NOT_SET_UP", Cause = RefusalCause.Role };
        var isPayout = order.Kind == OrderKind.Payout;
        var answer = await PostAsync("mpesa/accountbalance/v1/query", new
        {
            Initiator = isPayout ? PayoutInitiator : Initiator,
            SecurityCredential = isPayout ? PayoutCredential : Credential,
            CommandID = "AccountBalance",
            PartyA = isPayout ? PayoutShortCode : ShortCode,
            IdentifierType = "4",
            ResultURL = CallbackOf(order, BalanceEnding),
            QueueTimeOutURL = CallbackOf(order, TimeoutEnding),
            Remarks = "Balance",
        }, stop, isPayout ? _payoutApi : _api);
        return IsAccepted(answer) ? new RailNews(RailOutcome.Waiting) : Unanswered(answer);
    }

    public RailNews? ReadNews(OrderKind kind, string ending, JsonElement body) => (kind, ending) switch
    {
        (OrderKind.Prompt, ResultEnding) => DarajaJson.Prompt(body.Field("Body").Field("stkCallback")),
        (OrderKind.Prompt, _) => null,
        (OrderKind.Payout or OrderKind.Return, ResultEnding) => DarajaJson.Result(kind, body.Field("Result")),
        (_, BalanceEnding) => DarajaJson.Balance(body.Field("Result")),
        (_, StatusEnding) => DarajaJson.Status(kind, body.Field("Result"), ShortCode),
        (OrderKind.Payout, DroppedEnding) when body.ValueKind == JsonValueKind.Object =>
            new RailNews(RailOutcome.Unknown) { Why = "QUEUE_TIMEOUT", Cause = RefusalCause.Lost },
        (_, TimeoutEnding) when body.ValueKind == JsonValueKind.Object => new RailNews(RailOutcome.Unknown),
        _ => null,
    };

    public RailPayment? ReadPayment(JsonElement body) =>
        body.TextOf("BusinessShortCode") is { } payee && DarajaJson.Payment(body) is { } paid
            ? paid with { HasOtherPayee = payee != ShortCode }
            : null;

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
        _ when FaultOf(order.Amount, order.Kind) is not null => "INVALID_AMOUNT",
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
        PostAsync(PayoutPath, new
        {
            OriginatorConversationID = order.Id.ToString(),
            InitiatorName = PayoutInitiator,
            SecurityCredential = PayoutCredential,
            CommandID = "BusinessPayment",
            Amount = ProviderJson.Write(order.Amount),
            Remarks = "Payout",
            PartyA = PayoutShortCode,
            PartyB = order.Phone?.TrimStart('+'),
            ResultURL = CallbackOf(order, ResultEnding),
            QueueTimeOutURL = CallbackOf(order, DroppedEnding),
        }, stop, _payoutApi);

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

    private Task<ProviderAnswer> PostAsync(string path, object body, CancellationToken stop, ProviderApi? api = null) =>
        (api ?? _api).SendAsync(
            () => new(HttpMethod.Post, new Uri(_account.Url, path)) { Content = ProviderApi.Json(body) }, stop);

    private HttpRequestMessage TokenRequest(string key, string secret) =>
        new(HttpMethod.Get, new Uri(_account.Url, "oauth/v1/generate?grant_type=client_credentials"))
        {
            Headers = { Authorization = ProviderApi.Basic(_account.Settings[key], _account.Settings[secret]) },
        };

    private string? Setting(string name) => _account.Settings.GetValueOrDefault(name);

    private static bool HasLocalName(Uri address) => address is { HostNameType: UriHostNameType.Dns, IsLoopback: false }
        && address.Host.TrimEnd('.').Split('.')
            is [_] or [.., "local" or "localhost" or "lan" or "home" or "internal" or "arpa" or "onion"];

    private static string CallbackOf(RailOrder order, string ending) => order.Callback.AbsoluteUri + ending;

    internal const string ResultEnding = "result";
    internal const string TimeoutEnding = "timeout";
    internal const string StatusEnding = "status";

    // The timeout of a payout itself, as opposed to that of a question about it.
    private const string DroppedEnding = "dropped";
    private const string BalanceEnding = "balance";
    private const string SandboxHost = "sandbox.safaricom.co.ke";
    private const string PayoutPath = "mpesa/b2c/v3/paymentrequest";
    private const string NoTicket = "ws_CO_010120200000000000", NoReceipt = "AAA0000000";
    private const long PayoutCentsMin = 10 * 100;
    private const long CentsMax = 250_000 * 100;
    private const int PagesMax = 1000;
    private static readonly string[] ForbiddenWords = ["mpesa", "m-pesa", "safaricom", "exe", "cmd", "sql", "query"];
}
