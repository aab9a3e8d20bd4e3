using System.Text.Json;
using Growr.Actors.Rails;

namespace Growr.Features.Rails.Providers;

/// <summary>MTN Mobile Money, through the products Collection and Disbursement of its open API.</summary>
internal sealed class MtnMomo : IMoneyProvider
{
    public static readonly ProviderKind Kind = new("MTN_MOMO", "MTN MoMo",
    [
        new("environment"),
        new("currency"),
        new("collectionKey", IsSecret: true),
        new("collectionUser"),
        new("collectionSecret", IsSecret: true),
        new("disbursementKey", IsSecret: true, IsRequired: false),
        new("disbursementUser", IsRequired: false),
        new("disbursementSecret", IsSecret: true, IsRequired: false),
        new("callbacks", IsRequired: false),
    ], account => new MtnMomo(account));

    private readonly ProviderAccount _account;
    private readonly ProviderApi _collection;
    private readonly ProviderApi _disbursement;

    private MtnMomo(ProviderAccount account)
    {
        _account = account;
        _collection = new ProviderApi(account, () => TokenRequest(Collection), answer => answer.Status == 401);
        _disbursement = new ProviderApi(account, () => TokenRequest(Disbursement), answer => answer.Status == 401);
    }

    public string? Paybill => null;

    // Its most common reason, INTERNAL_PROCESSING_ERROR, also stands for a wallet platform that did not answer.
    public bool MayPayFailed => true;

    private string CurrencyCode => _account.Settings["currency"];

    // The sandbox knows no other currency than the euro.
    private string WireCurrency => _account.Settings["environment"] == "sandbox" ? "EUR" : CurrencyCode;

    public string PayingAccount =>
        $"{_account.Settings["environment"]} {_account.Settings.GetValueOrDefault("disbursementUser")}";

    public string CollectingAccount => $"{_account.Settings["environment"]} {_account.Settings["collectionUser"]}";

    public bool Takes(OrderKind kind) => ProductOf(kind) == Collection
        ? kind != OrderKind.Prompt || !_account.IsPayoutsOnly
        : DisbursementSettings.All(_account.Settings.ContainsKey);

    public string? OperatorOf(OrderKind kind) => null;

    public string? FaultOf(Money amount, OrderKind kind) =>
        amount.Currency.Code != CurrencyCode ? $"This MTN MoMo account moves only {CurrencyCode}."
        : amount.IsPositive ? null
        : "The amount must be above zero.";

    public async Task<string?> ConnectAsync(Uri confirmation, CancellationToken stop)
    {
        if (!Currency.TryParse(CurrencyCode, out _)) return "The currency must be a code of ISO 4217, such as UGX.";
        if (!_account.Settings.Values.All(ProviderApi.FitsHeader))
            return "The settings of MTN MoMo cannot contain spaces or accented letters.";
        var isPaying = Takes(OrderKind.Payout);
        if (!isPaying && DisbursementSettings.Any(_account.Settings.ContainsKey))
            return "Enter the key, the user and the secret for disbursements, or none of them.";
        if (_account.Settings.GetValueOrDefault("callbacks")?.ToUpperInvariant() is not (null or "OFF"))
            return "For callbacks, enter off or nothing.";
        return await FaultOfProductAsync(OrderKind.Prompt, stop)
            ?? (isPaying ? await FaultOfProductAsync(OrderKind.Payout, stop) : null);
    }

    public Task<RailNews> TryAsync(RailOrder order, CancellationToken stop) =>
        AskAsync(order with { Ticket = order.Id.ToString() }, stop);

    public Task<RegistrationFault?> RegisterAsync(Uri validation, Uri confirmation, CancellationToken stop) =>
        Task.FromResult<RegistrationFault?>(null);

    public async Task<RailNews> SendAsync(RailOrder order, CancellationToken stop)
    {
        if (WhyNot(order) is { } why) return new RailNews(RailOutcome.Refused) { Why = why };
        var answer = await ApiOf(order.Kind).SendAsync(() =>
        {
            var request = Request(HttpMethod.Post, ProductOf(order.Kind), PathOf(order.Kind));
            request.Headers.Add("X-Reference-Id", order.Id.ToString());
            if (!_account.Settings.ContainsKey("callbacks"))
                request.Headers.Add("X-Callback-Url", order.Callback.AbsoluteUri + ResultEnding);
            request.Content = ProviderApi.Json(BodyOf(order));
            return request;
        }, stop);
        // 409: it has this order from an earlier request.
        var news = answer.Status is 202 or 409
            ? new RailNews(RailOutcome.Waiting)
            : NotAccepted(answer);
        return news.Outcome == RailOutcome.Waiting ? news with { Ticket = TicketOf(order) } : news;
    }

    public async Task<RailNews> AskAsync(RailOrder order, CancellationToken stop)
    {
        if (!Takes(order.Kind)) return new RailNews(RailOutcome.Unknown) { Why = "NOT_SET_UP" };
        var id = order.Id;
        if (order.Kind == OrderKind.Check && !Guid.TryParse(order.Ticket, out id))
            return new RailNews(RailOutcome.Unknown) { Why = "NO_TICKET" };
        var path = $"{PathOf(order.Kind)}/{id}";
        var answer = await ApiOf(order.Kind).SendAsync(
            () => Request(HttpMethod.Get, ProductOf(order.Kind), path), stop);
        if (answer.IsSuccess) return StatusOf(order.Kind, answer.Body) with { Ticket = TicketOf(order) };
        // The gateway has a 404 of its own, for a wrong path. That one is not about the order.
        var code = answer.Body.TextOf("code");
        return answer.Status == 404 && code == "RESOURCE_NOT_FOUND"
            ? new RailNews(RailOutcome.NotFound) { Why = code, Cause = RefusalCause.Lost }
            : NotAccepted(answer) with { Outcome = RailOutcome.Unknown };
    }

    public Task<IReadOnlyList<RailPayment>?> ListAsync(
        DateTimeOffset from, DateTimeOffset to, CancellationToken stop) =>
        Task.FromResult<IReadOnlyList<RailPayment>?>(Array.Empty<RailPayment>());

    public IReadOnlyList<OrderKind> Balances => [.. ((OrderKind[])[OrderKind.Check, OrderKind.Payout])
        .Where(kind => kind == OrderKind.Check ? !_account.IsPayoutsOnly : Takes(kind))];

    // Some accounts never show their balance, so a refusal calls for nobody.
    public async Task<RailNews> AskBalanceAsync(RailOrder order, CancellationToken stop) =>
        await AskBalanceAsync(order.Kind, stop) is { IsSuccess: true, Body: var body }
        && body.TextOf("currency") == WireCurrency
        && ProviderJson.BalanceOf(body.TextOf("availableBalance"), Currency.Parse(CurrencyCode))
            is { IsNegative: false } balance
            ? new(RailOutcome.Done) { Amount = balance }
            : new(RailOutcome.Unknown);

    // Both products can use one account, and only their equal balances show that.
    public Money TotalOf(IEnumerable<Money> balances) => balances.Distinct().Aggregate((sum, one) => sum + one);

    // A callback is not signed, and asking is cheap.
    public RailNews? ReadNews(OrderKind kind, string ending, JsonElement body) =>
        body.ValueKind == JsonValueKind.Object ? new RailNews(RailOutcome.Unknown) { CallsForQuestion = true } : null;

    public RailPayment? ReadPayment(JsonElement body) => null;

    public string Answer(bool isTaken) => "{}";

    // An account that does not show its balance may still take orders, so only a clear mistake counts.
    private async Task<string?> FaultOfProductAsync(OrderKind kind, CancellationToken stop)
    {
        if (!await ApiOf(kind).SignInAsync(stop)) return NoToken(ProductOf(kind));
        var answer = await AskBalanceAsync(kind, stop);
        if (answer.IsSuccess && answer.Body.TextOf("currency") is { } currency && currency != WireCurrency)
            return RefusalCause.Currency.Advice();
        return NotAccepted(answer).Cause == RefusalCause.Environment ? RefusalCause.Environment.Advice() : null;
    }

    private Task<ProviderAnswer> AskBalanceAsync(OrderKind kind, CancellationToken stop) =>
        ApiOf(kind).SendAsync(() => Request(HttpMethod.Get, ProductOf(kind), "v1_0/account/balance"), stop);

    private string? WhyNot(RailOrder order) => order.Kind switch
    {
        OrderKind.Check => "ONLY_ASKED",
        _ when !Takes(order.Kind) => "NOT_SET_UP",
        _ when FaultOf(order.Amount, order.Kind) is not null => "INVALID_AMOUNT",
        OrderKind.Return => order.Ticket is null ? "NO_TICKET" : null,
        _ => order.Phone is null ? "NO_PHONE" : null,
    };

    private Dictionary<string, object?> BodyOf(RailOrder order)
    {
        // An empty note is a 500, and one with a mark such as & or ' is a 400.
        var code = string.Concat((order.Reference ?? "").Where(char.IsAsciiLetterOrDigit).Take(40));
        var note = $"{(order.Kind == OrderKind.Return ? "Refund" : "Payment")} {code}".TrimEnd();
        var body = new Dictionary<string, object?>
        {
            ["amount"] = ProviderJson.Write(order.Amount),
            ["currency"] = WireCurrency,
            ["externalId"] = order.Id.ToString(),
            ["payerMessage"] = note,
            ["payeeNote"] = note,
        };
        var party = new { partyIdType = "MSISDN", partyId = order.Phone?.TrimStart('+') };
        if (order.Kind == OrderKind.Return) body["referenceIdToRefund"] = order.Ticket;
        else body[order.Kind == OrderKind.Prompt ? "payer" : "payee"] = party;
        return body;
    }

    private RailNews StatusOf(OrderKind kind, JsonElement body)
    {
        var status = body.TextOf("status")?.ToUpperInvariant();
        var reason = ProviderJson.CodeOf(body.TextOf("reason") ?? body.Field("reason").TextOf("code"));
        return status switch
        {
            "SUCCESSFUL" => Moved(body),
            "PENDING" or "CREATED" or "ONGOING" => new RailNews(RailOutcome.Waiting),
            "FAILED" or "REJECTED" or "TIMEOUT" => new RailNews(RailOutcome.Failed)
            {
                Why = reason ?? status,
                // The reasons of a prompt are about its payer.
                Cause = ProductOf(kind) == Disbursement ? FailureOf(reason) : null,
            },
            _ => new RailNews(RailOutcome.Unknown),
        };
    }

    private RailNews Moved(JsonElement body)
    {
        // Without an amount, the caller would take it for the one that was ordered.
        if (body.TextOf("currency") != WireCurrency || !Currency.TryParse(CurrencyCode, out var currency)
            || ProviderJson.AmountOf(body.TextOf("amount"), currency) is not { } amount)
            return new RailNews(RailOutcome.Unknown) { Why = "UNREADABLE_AMOUNT" };
        var proof = ProviderJson.ProofOf(body.TextOf("financialTransactionId"));
        return new RailNews(RailOutcome.Done) { Proof = proof, Amount = amount };
    }

    private HttpRequestMessage TokenRequest(string product)
    {
        var request = Request(HttpMethod.Post, product, "token/");
        request.Headers.Authorization =
            ProviderApi.Basic(_account.Settings[product + "User"], _account.Settings[product + "Secret"]);
        // The gateway refuses a body, and also a POST without Content-Length.
        request.Content = new ByteArrayContent([]);
        return request;
    }

    private HttpRequestMessage Request(HttpMethod method, string product, string path)
    {
        var request = new HttpRequestMessage(method, new Uri(_account.Url, $"{product}/{path}"));
        request.Headers.Add("Ocp-Apim-Subscription-Key", _account.Settings[product + "Key"]);
        request.Headers.Add("X-Target-Environment", _account.Settings["environment"]);
        return request;
    }

    private ProviderApi ApiOf(OrderKind kind) => ProductOf(kind) == Collection ? _collection : _disbursement;

    private static RailNews NotAccepted(ProviderAnswer answer) =>
        answer.NotAccepted(answer.Body.TextOf("code"), RefusalOf(answer.Body.TextOf("code")));

    // These come with HTTP 500, although the order was not taken.
    private static RefusalCause? RefusalOf(string? code) => code switch
    {
        "NOT_ALLOWED" => RefusalCause.NotAllowed,
        "NOT_ALLOWED_TARGET_ENVIRONMENT" => RefusalCause.Environment,
        "INVALID_CALLBACK_URL_HOST" => RefusalCause.CallbackHost,
        "INVALID_CURRENCY" => RefusalCause.Currency,
        _ => null,
    };

    private static RefusalCause? FailureOf(string? reason) => reason switch
    {
        "NOT_ENOUGH_FUNDS" => RefusalCause.Funds,
        "PAYEE_NOT_FOUND" or "PAYEE_NOT_ALLOWED_TO_RECEIVE" => RefusalCause.Recipient,
        "PAYER_LIMIT_REACHED" => RefusalCause.Limit,
        _ => RefusalOf(reason),
    };

    private static string? TicketOf(RailOrder order) => order.Kind == OrderKind.Prompt ? order.Id.ToString() : null;

    private static string ProductOf(OrderKind kind) =>
        kind is OrderKind.Prompt or OrderKind.Check ? Collection : Disbursement;

    private static string PathOf(OrderKind kind) => kind switch
    {
        OrderKind.Payout => "v1_0/transfer",
        OrderKind.Return => "v1_0/refund",
        _ => "v1_0/requesttopay",
    };

    private static string NoToken(string product) =>
        $"MTN MoMo did not issue a token. Check the URL, and the {product} key, user and secret.";

    internal const string ResultEnding = "result";
    private const string Collection = "collection";
    private const string Disbursement = "disbursement";

    private static readonly string[] DisbursementSettings =
        ["disbursementKey", "disbursementUser", "disbursementSecret"];
}
