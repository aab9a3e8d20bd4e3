using System.Security.Cryptography;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Investing;

namespace Growr.Actors.Marketplace.Remote;

/// <summary>Reads a lender's statement as its investor, who believes nothing that can be checked.</summary>
public static class StatementCheck
{
    /// <summary>A round each week lasts 38 years.</summary>
    public const int IntentsMax = 2_000;

    /// <returns>Null unless this lender has signed it for this investor, and each receipt fits its entry.</returns>
    public static Statement? Read(string text, string organizationDid, string investorDid) =>
        Statement.TryRead(text, out var read) && read.Organization == organizationDid && read.Investor == investorDid
        && IsPlausible(read) && read.Entries.All(entry => entry.Receipt is null || HasItsReceipt(read, entry))
            ? read
            : null;

    /// <summary>The intent that is under way, or else the last one.</summary>
    public static StatedIntent Current(this Statement statement) =>
        statement.Intents.LastOrDefault(intent => Intent.MayEnd(intent.Status)) ?? statement.Intents[^1];

    /// <summary>Whether the lender says that the investor has signed the contract.</summary>
    public static bool IsSigned(this StatedIntent intent) =>
        intent.Status is IntentStatus.Signed or IntentStatus.Funded or IntentStatus.Settled;

    public static StatementFacts Facts(this Statement statement)
    {
        var now = statement.Current();
        var terms = now is { Amount: { } amount, SourceId: { } source } ? new RemoteTerms(amount, source) : null;
        return new(
            HashOf(statement with { IssuedAtSeconds = 0 }),
            statement.Version,
            new(now.Id, now.Status, terms, now.ContractHash, now.PayTo is null ? null : HashOf(now.PayTo))
            {
                Promise = statement.Promise(),
            },
            statement.Sum(entry => entry is
            {
                PaymentType: FundingDirection.Incoming, Status: FundingRowStatus.Confirmed or FundingRowStatus.Reverted,
            }),
            statement.Intents.Any(intent => intent.Status == IntentStatus.Funded))
        {
            ContactHash = statement.ContactHash,
        };
    }

    /// <summary>Whether the investment is settled, and only the dates differ from an earlier statement.</summary>
    public static bool RepeatsSettled(this Statement statement, Statement earlier) =>
        statement.Current().Status == IntentStatus.Settled && statement.Returns is { Owed.IsZero: true } returns
        && earlier.Returns is { } before
        && (statement with { Returns = returns with { On = before.On, ExpectedOn = before.ExpectedOn } }).Facts()
            == earlier.Facts();

    /// <summary>Whether the investment is open, and the project lends on other terms than it stated earlier.</summary>
    public static bool HasNewLoanTermsAfter(this Statement statement, Statement earlier) =>
        Intent.MayEnd(statement.Current().Status)
        && (statement.Security != earlier.Security || LoanTermFields.Any(name =>
            statement.Project.Member(name) is { } now && earlier.Project.Member(name) is { } before
            && !JsonElement.DeepEquals(now, before)));

    /// <summary>What is stated for the current contract; null unless it is offered or in force, and senior.</summary>
    public static SeniorPromise? Promise(this Statement statement) =>
        statement.Terms is { } terms
        && statement.Current() is { Status: IntentStatus.Confirmed or IntentStatus.Signed or IntentStatus.Funded } now
        && statement.Project.Member("funding") is { ValueKind: JsonValueKind.Array } sources
        && sources.EnumerateArray().FirstOrDefault(one => one.Text("id") == now.SourceId) is var source
        && source.Text("tranche") == "SENIOR" && RateE4.TryParse(source.Text("interestRate") ?? "0", out var rate)
        && rate >= RateE4.Zero && rate <= LoanTerms.InterestRateMax
            ? new(terms, rate)
            : null;

    /// <summary>Whether more capital is stated for an intent than its contract is for.</summary>
    public static bool ExceedsContract(this Statement statement) => statement.Intents.Any(intent =>
        intent.Funded > intent.Amount || intent.Amount < statement.Sum(entry => entry.IntentId == intent.Id && entry is
        {
            PaymentType: FundingDirection.Incoming, Kind: FundingKind.Principal, Status: FundingRowStatus.Confirmed,
        }));

    /// <summary>What the current contract waits for. Money that has arrived and does not count yet is paid.</summary>
    public static Money? Unpaid(this Statement statement)
    {
        var intent = statement.Current();
        return intent.Amount - statement.Sum(entry => entry.IntentId == intent.Id && entry is
        {
            PaymentType: FundingDirection.Incoming, Kind: FundingKind.Principal, Status: not FundingRowStatus.Reverted,
        });
    }

    /// <summary>Whether a payment was taken back, and counts again with a new receipt, as after a reorganization.
    /// </summary>
    public static bool CountsAgain(this Statement statement, StatedEntry entry) =>
        entry is { Status: FundingRowStatus.Reverted, Proof: not null } && statement.Entries.Any(other =>
            other is { Status: FundingRowStatus.Confirmed, Receipt: not null }
            && (other.IntentId, other.Kind, other.Amount) == (entry.IntentId, entry.Kind, entry.Amount)
            && TransactionOf(other.Proof) == TransactionOf(entry.Proof));

    public static Money Sum(this Statement statement, Func<StatedEntry, bool> counts) =>
        statement.Entries.Where(counts).Aggregate(Money.Zero(statement.Currency), (sum, one) => sum + one.Amount);

    // A reorganization can change the number behind a transaction's hash.
    private static string? TransactionOf(string? proof) =>
        proof?.Split(':') is [{ Length: >= 64 } hash, _] ? hash : proof;

    private static bool IsPlausible(Statement statement) =>
        statement.Intents.Count <= IntentsMax
        && statement.Intents.Where(intent => intent.IsSigned() || intent.Status == IntentStatus.Confirmed)
            .All(intent => intent is { Amount: not null, SourceId: not null, ContractHash: not null })
        && statement.Entries.All(entry => Calendar.IsBusinessDate(entry.ValueDate))
        && statement.Sum(_ => true).MinorUnits <= MinorUnitsMax
        && (statement.Returns is not { } returns
            || (returns.Owed + returns.Lost + returns.OwedThen).MinorUnits <= MinorUnitsMax);

    private static bool HasItsReceipt(Statement statement, StatedEntry entry) =>
        entry.PaymentType == FundingDirection.Incoming
        && Jws.TryParse(entry.Receipt!, ReceiptCharsMax, out var jws) && jws.Type == FundingReceipt.Type
        && jws.KeyId?.Split('#')[0] == statement.Organization
        && DidKey.TryParse(statement.Organization, out var key) && jws.IsSignedBy(key)
        && jws.Payload.Text("originatorDid") == statement.Organization
        && jws.Payload.Text("projectKey") == statement.ProjectKey.Value
        && jws.Payload.Text("fundingKey") == entry.Key.Value
        && jws.Payload.Text("intentId") == entry.IntentId?.Value
        && Money.TryParse(jws.Payload.Text("amount"), statement.Currency, out var amount) && amount == entry.Amount;

    private static string HashOf<T>(T value) =>
        Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(value, PeerJson.WithoutNulls)));

    private static readonly string[] LoanTermFields =
        ["loanTerms", "loanMinAmount", "loanMaxAmount", "loanMinDuration", "loanMaxDuration"];

    private const int ReceiptCharsMax = 8 * 1024;

    // A portfolio of nine thousand such projects can still be added up.
    private const long MinorUnitsMax = 1_000_000_000_000_000;
}
