using System.Collections.Concurrent;
using System.Text.Json.Serialization;

namespace Growr.Features.Loans;

/// <summary>What a borrower's code confirms.</summary>
[JsonConverter(typeof(CodeEnumConverter<CodePurpose>))]
public enum CodePurpose
{
    /// <summary>The borrower has received money.</summary>
    MoneyReceived,

    /// <summary>The borrower has paid money.</summary>
    MoneyPaid,

    /// <summary>Goods or a service were delivered.</summary>
    ServiceReceived,

    /// <summary>Somebody may apply for this loan in the borrower's name.</summary>
    LoanWanted,
}

/// <summary>A code that waits for its borrower, who alone can see it.</summary>
/// <param name="Purpose">What the code confirms.</param>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Key">Key of the payment, delivery or application that the code confirms.</param>
/// <param name="Code">The code. Tell it to the agent, or enter it yourself, only if what it confirms is true.</param>
/// <param name="ExpiresAt">When the code expires.</param>
public sealed record WaitingCode(
    CodePurpose Purpose, LoanKey LoanKey, string Key, string Code, DateTimeOffset ExpiresAt)
{
    /// <summary>The amount it confirms; null for deliveries.</summary>
    public Money? Amount { get; init; }

    /// <summary>What was delivered; null for money.</summary>
    public string? Service { get; init; }

    /// <summary>Number of your guarantee, if you get the code as a guarantor; then only staff can enter it.</summary>
    public int? Guarantee { get; init; }

    public override string ToString() => $"code of {Key}";
}

/// <summary>
/// One-time codes that wait for their borrower to look at them. In memory: a code follows from its command, so after a restart the same
/// command gives it once more.
/// </summary>
internal sealed class PendingCodes
{
    private readonly ConcurrentDictionary<string, Entry> _waiting = [];
    private long _sweptInMinute;

    /// <param name="tenant">The borrower's organization.</param>
    /// <param name="subjectDid">Whose it is.</param>
    /// <param name="code">The code.</param>
    /// <param name="now">Codes that are too old by now are forgotten, once a minute.</param>
    public void Put(TenantId tenant, string subjectDid, WaitingCode code, DateTimeOffset now)
    {
        var minute = now.ToUnixTimeSeconds() / 60;
        if (Interlocked.Exchange(ref _sweptInMinute, minute) != minute)
            foreach (var (key, old) in _waiting)
                if (now >= old.Code.ExpiresAt) _waiting.TryRemove(key, out _);
        if (now < code.ExpiresAt && (HasRoom(tenant) || _waiting.ContainsKey(code.Key)))
            _waiting[code.Key] = new(tenant, subjectDid, code);
    }

    // One organization that fills the list must not take the codes of all others.
    private bool HasRoom(TenantId tenant) =>
        _waiting.Count < CodesMax || !_waiting.Where(one => one.Value.Tenant == tenant).Skip(SureCodes - 1).Any();

    /// <summary>Stands in the place of a borrower's name for the codes of a guarantor.</summary>
    public static string OfGuarantor(ActorId person) => $"guarantor {person}";

    /// <summary>What it was for is done.</summary>
    public void Forget(string key) => _waiting.TryRemove(key, out _);

    /// <summary>Somebody's codes, those first that end first.</summary>
    public IEnumerable<WaitingCode> Of(IReadOnlySet<string> subjectDids, DateTimeOffset now) => _waiting.Values
        .Where(waiting => subjectDids.Contains(waiting.SubjectDid) && now < waiting.Code.ExpiresAt)
        .Select(waiting => waiting.Code).OrderBy(code => code.ExpiresAt).ThenBy(code => code.Key, StringComparer.Ordinal);

    // More codes than agents can ask for in a quarter of an hour; beyond that a command is to be repeated later.
    internal const int CodesMax = 100_000;
    private const int SureCodes = 1_000;

    private sealed record Entry(TenantId Tenant, string SubjectDid, WaitingCode Code);
}
