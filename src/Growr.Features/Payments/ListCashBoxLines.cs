using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>
/// The cash book of one cash box, newest value date first: all cash that came in and went out, each with the balance
/// after it. What was reversed or waits is left out. Agents get their own box.
/// </summary>
/// <param name="HolderId">The person whose cash it is. By default admins get the box of the office.</param>
/// <param name="Currency">By default that of the organization.</param>
[Named("cashBoxLines"), Needs(Act.CollectCash), Costly]
internal sealed record ListCashBoxLines(ActorId? HolderId = null, Currency? Currency = null)
    : ListQuery<Page<CashBoxLine>>
{
    private const string Prefix = "box/";

    protected override async Task<Page<CashBoxLine>> RunAsync(Call call)
    {
        call.Needs(Scope.Any);
        var holder = call.May(Act.MoveLoans) ? HolderId : call.User;
        if (HolderId is not null && HolderId != holder)
            throw new RefusedError(Codes.Forbidden, "Agents can only read their own cash book.");
        var box = await CashBox.OpenAsync(call, holder, Currency ?? call.Organization.Currency);
        var (balance, lines) = (box.Balance, new List<CashBoxLine>());
        foreach (var line in box.Sources.SelectMany(UntilPageEnds).OrderBy(PlaceOf, StringComparer.Ordinal))
        {
            lines.Add(line with { Balance = balance });
            balance -= line.Amount;
        }
        return this.PageOf(lines, Prefix, PlaceOf);
    }

    /// <summary>The newest lines of one source, in whole days, until they alone would fill the page.</summary>
    private IEnumerable<CashBoxLine> UntilPageEnds(IEnumerable<CashBoxLine> source)
    {
        var (after, wanted, day) = (this.KeyAfter(Prefix), this.Size() + 1, default(DateOnly));
        foreach (var line in source)
        {
            if (wanted <= 0 && line.On != day)
                yield break;
            wanted -= string.CompareOrdinal(PlaceOf(line), after) > 0 ? 1 : 0;
            day = line.On;
            yield return line;
        }
    }

    // Within a day, cash comes in before it goes out.
    private static string PlaceOf(CashBoxLine line) =>
        $"{int.MaxValue - line.On.DayNumber}/{(line.Amount.IsPositive ? 1 : 0)}/{line.Key}";
}

/// <summary>Cash that came into a box, or went out of it.</summary>
/// <param name="Key">Key of the payment, or of the entry in `cashEntries`.</param>
/// <param name="On">The value date.</param>
/// <param name="Amount">Below zero for cash that went out.</param>
internal sealed record CashBoxLine(string Key, DateOnly On, Money Amount)
{
    /// <summary>What the box held afterwards.</summary>
    public Money Balance { get; init; }

    /// <summary>What the entry records; null for a payment of a loan.</summary>
    public CashFacts? Entry { get; init; }

    /// <summary>What the payment was for; null for an entry.</summary>
    public PaymentDirection? Direction { get; init; }

    /// <summary>Key of the payment's loan; null for an entry.</summary>
    public LoanKey? LoanKey { get; init; }

    /// <summary>Key of that loan's project; null for an entry.</summary>
    public ProjectKey? ProjectKey { get; init; }
}
