using System.Globalization;
using System.Text.Json;
using Growr.Actors.Rails;

namespace Growr.Features.Rails.Providers;

/// <summary>What Daraja's results and payments mean. Each reader gives null for another form.</summary>
internal static class DarajaJson
{
    public static readonly Currency Shillings = Currency.Parse("KES");

    /// <summary>The end of an STK push, from its callback or a query. Only the callback has the receipt.</summary>
    public static RailNews? Prompt(JsonElement result)
    {
        if (ProviderJson.CodeOf(result.TextOf("ResultCode")) is not { } code) return null;
        var ticket = ProviderJson.CodeOf(result.TextOf("CheckoutRequestID"));
        if (code is "4999" or StillProcessing) return new RailNews(RailOutcome.Waiting) { Ticket = ticket };
        if (!IsZero(code)) return new RailNews(RailOutcome.Failed) { Ticket = ticket, Why = code };
        var items = result.Field("CallbackMetadata").Field("Item");
        return new RailNews(RailOutcome.Done)
        {
            Ticket = ticket,
            Proof = ProviderJson.ProofOf(ValueOf(items, "MpesaReceiptNumber")),
            Amount = ProviderJson.AmountOf(ValueOf(items, "Amount"), Shillings),
            At = TimeOf(ValueOf(items, "TransactionDate")),
        };
    }

    /// <summary>The result of a payout or a reversal.</summary>
    public static RailNews? Result(OrderKind kind, JsonElement result)
    {
        if (ProviderJson.CodeOf(result.TextOf("ResultCode")) is not { } code) return null;
        // Type 1 announces another message, and a duplicate is not the end of the first request.
        if (result.TextOf("ResultType") == "1" || code == Duplicate) return new RailNews(RailOutcome.Waiting);
        if (kind == OrderKind.Return && code == AlreadyReversed) return new RailNews(RailOutcome.Done);
        if (RefusalOf(code) is { } cause) return new RailNews(RailOutcome.Failed) { Why = code, Cause = cause };
        // A return is repeated by itself, and asking would repeat it at once.
        if (!IsZero(code))
            return new RailNews(RailOutcome.Unknown) { Why = code, CallsForQuestion = kind == OrderKind.Payout };
        var items = result.Field("ResultParameters").Field("ResultParameter");
        return new RailNews(RailOutcome.Done)
        {
            Proof = ProviderJson.ProofOf(ValueOf(items, "TransactionReceipt") ?? result.TextOf("TransactionID")),
            Amount = ProviderJson.AmountOf(ValueOf(items, "TransactionAmount") ?? ValueOf(items, "Amount"), Shillings),
            At = TimeOf(ValueOf(items, "TransactionCompletedDateTime") ?? ValueOf(items, "TransCompletedTime")),
        };
    }

    /// <summary>The result of a status question. Its code is about the question, not about the money.</summary>
    public static RailNews? Status(OrderKind kind, JsonElement result, string shortCode)
    {
        if (ProviderJson.CodeOf(result.TextOf("ResultCode")) is not { } code) return null;
        if (code is "2032" or "2033") return new RailNews(RailOutcome.NotFound) { Why = code };
        if (!IsZero(code))
            return new RailNews(RailOutcome.Unknown)
            {
                Why = code,
                // The advice for other causes is to pay again, which only the result of the payout allows.
                Cause = RefusalOf(code) is (RefusalCause.Password or RefusalCause.Role) and var cause
                    ? cause
                    : RefusalCause.Other,
            };
        var items = result.Field("ResultParameters").Field("ResultParameter");
        // The receipt of a payout is "Completed" too, and must not pass for money that came in.
        if (kind == OrderKind.Check && ValueOf(items, "CreditPartyName") is { } payee
            && payee.Split('-')[0].Trim() != shortCode)
            return new RailNews(RailOutcome.Unknown) { Why = "OTHER_PAYEE" };
        var status = ValueOf(items, "TransactionStatus")?.ToUpperInvariant();
        var outcome = status switch
        {
            // For a return the question is about the payment, which still stands.
            "COMPLETED" => kind == OrderKind.Return ? RailOutcome.Waiting : RailOutcome.Done,
            "REVERSED" => RailOutcome.Reversed,
            "FAILED" or "DECLINED" or "CANCELLED" or "EXPIRED" => RailOutcome.Failed,
            "INITIATED" or "PENDING" or "AUTHORIZED" or "PENDING AUTHORIZED" => RailOutcome.Waiting,
            _ => RailOutcome.Unknown,
        };
        if (outcome == RailOutcome.Failed) return new RailNews(outcome) { Why = status };
        if (outcome is not (RailOutcome.Done or RailOutcome.Reversed)) return new RailNews(outcome);
        return new RailNews(outcome)
        {
            Proof = ProviderJson.ProofOf(ValueOf(items, "ReceiptNo")),
            Amount = ProviderJson.AmountOf(ValueOf(items, "Amount"), Shillings),
            At = TimeOf(ValueOf(items, "FinalisedTime")),
        };
    }

    /// <summary>
    /// The sum of a short code's accounts, each written as NAME|KES|AMOUNT|…. That for charges is below zero. It says
    /// nothing about any payment, so its outcome is unknown.
    /// </summary>
    public static RailNews? Balance(JsonElement result)
    {
        if (ProviderJson.CodeOf(result.TextOf("ResultCode")) is not { } code) return null;
        if (!IsZero(code))
            return new(RailOutcome.Unknown)
            {
                Why = code,
                Cause = code == WrongCredential ? RefusalCause.Password : RefusalOf(code),
            };
        var total = ValueOf(result.Field("ResultParameters").Field("ResultParameter"), "AccountBalance")?.Split('&')
            .Select(one => ProviderJson.BalanceOf(one.Split('|') is [_, "KES", var sum, ..] ? sum : null, Shillings))
            .Aggregate((sum, one) => sum + one);
        return total is { IsNegative: false } ? new(RailOutcome.Unknown) { Amount = total } : null;
    }

    /// <summary>A validation or a confirmation.</summary>
    public static RailPayment? Payment(JsonElement body) =>
        PaymentOf(body, "TransID", "TransAmount", "TransTime", "BillRefNumber", "MSISDN");

    /// <summary>A row of the Pull Transactions API, which may leave the country code out.</summary>
    public static RailPayment? Pulled(JsonElement row) =>
        PaymentOf(row, "transactionId", "amount", "trxDate", "billreference", "msisdn") switch
        {
            { Payer.Length: 9 or 10 } paid when paid.Payer.All(char.IsAsciiDigit) =>
                paid with { Payer = $"254{paid.Payer[^9..]}" },
            var paid => paid,
        };

    /// <summary>Success is written as 0, "0" or "00000000".</summary>
    public static bool IsZero(string? code) => code is { Length: > 0 } && code.All(digit => digit == '0');

    /// <summary>A time as clocks in Kenya show it.</summary>
    public static string Write(DateTimeOffset at, string format) =>
        at.ToOffset(EastAfrica).ToString(format, CultureInfo.InvariantCulture);

    // Results that are documented as declined. Others, such as 17 (internal failure), do not say where the money is.
    private static RefusalCause? RefusalOf(string code) => code switch
    {
        "1" => RefusalCause.Funds,
        "2" or "3" or "4" or "8" => RefusalCause.Limit,
        "11" or "2006" or "2028" => RefusalCause.Inactive,
        "21" => RefusalCause.Role,
        "2001" or "8006" => RefusalCause.Password,
        "2040" or "SFC_IC0003" => RefusalCause.Recipient,
        "R000002" => RefusalCause.Other,
        _ => null,
    };

    private static RailPayment? PaymentOf(
        JsonElement body, string id, string sum, string time, string reference, string payer) =>
        ProviderJson.ProofOf(body.TextOf(id)) is { } proof
        && ProviderJson.AmountOf(body.TextOf(sum), Shillings) is { } amount
            ? new RailPayment(
                proof, amount, TimeOf(body.TextOf(time)), body.TextOf(reference) ?? "", body.TextOf(payer) ?? "")
            : null;

    private static string? ValueOf(JsonElement items, string name) => items.Objects()
        .Where(item => (item.TextOf("Key") ?? item.TextOf("Name")) == name)
        .Select(item => item.TextOf("Value"))
        .FirstOrDefault();

    private static DateTimeOffset? TimeOf(string? text)
    {
        var culture = CultureInfo.InvariantCulture;
        if (DateTime.TryParseExact(text, LocalFormats, culture, DateTimeStyles.None, out var local))
            return local.Year < 2000 ? null : new DateTimeOffset(local, EastAfrica).ToUniversalTime();
        return DateTimeOffset.TryParseExact(text, ZonedFormats, culture, DateTimeStyles.AssumeUniversal, out var at)
            ? at.ToUniversalTime()
            : null;
    }

    /// <summary>The error of an STK query while the prompt is open. Other faults have the same code.</summary>
    public const string StillProcessing = "500.001.1001";

    private const string Duplicate = "15", WrongCredential = "18";
    private const string AlreadyReversed = "R000001";
    private static readonly TimeSpan EastAfrica = TimeSpan.FromHours(3);
    private static readonly string[] ZonedFormats = ["yyyy-MM-dd'T'HH:mm:sszzz", "yyyy-MM-dd'T'HH:mm:ss'Z'"];

    private static readonly string[] LocalFormats =
        ["yyyyMMddHHmmss", "dd.MM.yyyy HH:mm:ss", "yyyy-MM-dd HH:mm:ss", "yyyy-MM-dd'T'HH:mm:ss"];
}
