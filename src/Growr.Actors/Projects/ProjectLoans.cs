using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Projects;

/// <summary>The loans of one project, as far as it must know them: their amounts use it up, their borrowers may not pile up loans.</summary>
public sealed record ProjectLoans(Money Used, ImmutableDictionary<LoanKey, ProjectLoans.Entry> ByKey)
{
    /// <summary>One loan; its amount is null when only its release is known.</summary>
    public sealed record Entry(LoanStanding Standing, Money? Amount, int Duration, string SubjectDid, LoanTerms? Terms, int CriteriaVersion);

    public static ProjectLoans None(Currency currency) => new(Money.Zero(currency), ImmutableDictionary<LoanKey, Entry>.Empty);

    /// <summary>A draft may change its currency; nothing is used yet.</summary>
    public ProjectLoans CountedIn(Currency currency) => Used.Currency == currency ? this : this with { Used = Money.Zero(currency) };

    public Entry? Find(LoanKey key) => ByKey.GetValueOrDefault(key);

    public int OpenCount => ByKey.Values.Count(loan => IsOpen(loan.Standing));

    /// <summary>What counts against the project's amount: a loan that has ended makes room for another.</summary>
    public Money OpenAmount => ByKey.Values.Where(loan => IsOpen(loan.Standing))
        .Aggregate(Money.Zero(Used.Currency), (sum, loan) => sum + loan.Amount!.Value);

    public static bool IsOpen(LoanStanding standing) =>
        standing is LoanStanding.Reserved or LoanStanding.Disbursed or LoanStanding.Defaulted;

    /// <summary>What one borrower has here.</summary>
    public BorrowerLoans OpenOf(string subjectDid)
    {
        var own = ByKey.Values.Where(loan => loan.SubjectDid == subjectDid).ToLookup(loan => loan.Standing);
        return new BorrowerLoans(own[LoanStanding.Reserved].Count(), own[LoanStanding.Disbursed].Count(), own[LoanStanding.Defaulted].Count());
    }

    /// <summary>The loans of one borrower, in the order of their keys.</summary>
    public ImmutableArray<LoanKey> Of(string subjectDid) =>
        [.. ByKey.Where(loan => loan.Value.SubjectDid == subjectDid).Select(loan => loan.Key).OrderBy(key => key.Value, StringComparer.Ordinal)];

    public static bool MayGo(LoanStanding from, LoanStanding to) => (from, to) is
        (LoanStanding.Reserved, LoanStanding.Disbursed or LoanStanding.Released) or
        (LoanStanding.Disbursed, LoanStanding.Reserved or LoanStanding.Defaulted or LoanStanding.Ended) or
        (LoanStanding.Defaulted, LoanStanding.Disbursed or LoanStanding.Ended) or
        (LoanStanding.Ended, LoanStanding.Disbursed);

    public ProjectLoans Add(LoanKey key, Entry loan) => new(Used + loan.Amount!.Value, ByKey.Add(key, loan));

    public ProjectLoans Move(LoanKey key, LoanStanding standing) =>
        this with { ByKey = ByKey.SetItem(key, ByKey[key] with { Standing = standing }) };

    /// <summary>Frees the amount; a loan never seen is remembered as released.</summary>
    public ProjectLoans Release(LoanKey key) => Find(key) is { Amount: { } amount }
        ? Move(key, LoanStanding.Released) with { Used = Used - amount }
        : this with { ByKey = ByKey.SetItem(key, new Entry(LoanStanding.Released, null, 0, "", null, 0)) };
}
