using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;

namespace Growr.Actors.Projects;

/// <summary>The loans of one project, as far as it must know them: their amounts use it up, their borrowers may not pile up loans.</summary>
public sealed record ProjectLoans(Money Used, Items<LoanKey, ProjectLoans.Entry> ByKey)
{
    private Items<string, ImmutableArray<LoanKey>> ByBorrower { get; init; } = new();

    private long OpenMinorUnits { get; init; }

    /// <summary>One loan; its amount is null when only its release is known.</summary>
    public sealed record Entry(LoanStanding Standing, Money? Amount, int Duration, string SubjectDid, LoanTerms? Terms, int CriteriaVersion);

    public static ProjectLoans None(Currency currency) => new(Money.Zero(currency), new());

    /// <summary>A draft may change its currency; nothing is used yet.</summary>
    public ProjectLoans CountedIn(Currency currency) => Used.Currency == currency ? this : this with { Used = Money.Zero(currency) };

    public Entry? Find(LoanKey key) => ByKey.GetValueOrDefault(key);

    public int OpenCount { get; private init; }

    /// <summary>What counts against the project's amount: a loan that has ended makes room for another.</summary>
    public Money OpenAmount => new(OpenMinorUnits, Used.Currency);

    public static bool IsOpen(LoanStanding standing) =>
        standing is LoanStanding.Reserved or LoanStanding.Disbursed or LoanStanding.Defaulted;

    /// <summary>What one borrower has here.</summary>
    public BorrowerLoans OpenOf(string subjectDid)
    {
        var own = Of(subjectDid).ToLookup(key => ByKey[key].Standing);
        return new BorrowerLoans(own[LoanStanding.Reserved].Count(), own[LoanStanding.Disbursed].Count(), own[LoanStanding.Defaulted].Count());
    }

    /// <summary>The loans of one borrower, in the order of their keys.</summary>
    public ImmutableArray<LoanKey> Of(string subjectDid) =>
        [.. ByBorrower.GetValueOrDefault(subjectDid, []).OrderBy(key => key.Value, StringComparer.Ordinal)];

    public static bool MayGo(LoanStanding from, LoanStanding to) => (from, to) is
        (LoanStanding.Reserved, LoanStanding.Disbursed or LoanStanding.Released) or
        (LoanStanding.Disbursed, LoanStanding.Reserved or LoanStanding.Defaulted or LoanStanding.Ended) or
        (LoanStanding.Defaulted, LoanStanding.Disbursed or LoanStanding.Ended) or
        (LoanStanding.Ended, LoanStanding.Disbursed);

    public ProjectLoans Add(LoanKey key, Entry loan) => Counted(loan, +1) with
    {
        Used = Used + loan.Amount!.Value,
        ByKey = ByKey.SetItem(key, loan),
        ByBorrower = ByBorrower.SetItem(loan.SubjectDid, Of(loan.SubjectDid).Add(key)),
    };

    public ProjectLoans Move(LoanKey key, LoanStanding standing)
    {
        var before = ByKey[key];
        var after = before with { Standing = standing };
        return Counted(before, -1).Counted(after, +1) with { ByKey = ByKey.SetItem(key, after) };
    }

    public ProjectLoans Lower(LoanKey key, Money amount, int duration)
    {
        var before = ByKey[key];
        var after = before with { Amount = amount, Duration = duration };
        return Counted(before, -1).Counted(after, +1) with
        {
            Used = Used - before.Amount!.Value + amount,
            ByKey = ByKey.SetItem(key, after),
        };
    }

    private ProjectLoans Counted(Entry loan, int sign) => !IsOpen(loan.Standing) ? this : this with
    {
        OpenCount = OpenCount + sign,
        OpenMinorUnits = checked(OpenMinorUnits + (sign * loan.Amount!.Value.MinorUnits)),
    };

    /// <summary>Frees the amount; a loan never seen is remembered as released.</summary>
    public ProjectLoans Release(LoanKey key) => Find(key) is { Amount: { } amount }
        ? Move(key, LoanStanding.Released) with { Used = Used - amount }
        : this with { ByKey = ByKey.SetItem(key, new Entry(LoanStanding.Released, null, 0, "", null, 0)) };
}
