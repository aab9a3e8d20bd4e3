using System.Text.RegularExpressions;
using Growr.Actors.Statements;
using static Growr.Features.Imports.LoanWord;

namespace Growr.Features.Imports;

/// <summary>
/// What one heading of a list of loans says by itself. A figure is taken only if each word above it is understood.
/// </summary>
/// <param name="Column">That it is, or may be; null for none.</param>
/// <param name="Rank">Of several that can be one column, the highest says so most plainly.</param>
internal sealed partial record LoanHeading(string? Column, int Rank = 0)
{
    public LoanWord Words { get; private init; }

    /// <summary>Whether it may be the column, or something else.</summary>
    public bool IsUnclear { get; private init; }

    /// <summary>Why it is not used, where that is worth saying.</summary>
    public string? Reason { get; private init; }

    /// <param name="found">With the column whose phrase it has.</param>
    /// <param name="currency">Of the project.</param>
    public static LoanHeading Of(ListHeading found, Currency currency) =>
        Of(found, LoanWords.In(found.Heading, currency));

    public static LoanHeading Of(ListHeading found, LoanWord words)
    {
        var figure = Figure(found, words);
        var isFigure = figure.Column is not null && !words.HasAny(Unknown);
        var read = found.Contains switch
        {
            "status" or "currency" or "method" or "endsOn" or "instalment" or ListedGuarantors.Column =>
                new(found.Contains),
            "paidOutOn" or "nextDueOn" when !words.HasAny(Amount | Parts) || words.HasAny(Date) =>
                DayOf(found.Contains, words),
            "number" or "member" or "phone" or "name" when !isFigure =>
                words.HasAny(Other | Kind) ? Unused : new(found.Contains),
            _ when !words.HasAny(Unknown) => figure,
            // "Loan cycle" is no figure that is needed; "Offene Zinsen netto" may be one.
            null when !words.HasAny(Parts) || !words.HasAny(Owed | Due | Rate | Upfront) => Unused,
            _ => figure with { IsUnclear = figure.Column is not null },
        };
        return read with { Words = words };
    }

    private static LoanHeading DayOf(string column, LoanWord words) =>
        words.HasAny(Paid | Forgiven | Earlier | Final | Other | Kind
            | (column == "nextDueOn" ? Lent : Interest | Payment | Due | LoanWord.Next))
            ? Unused
            : new(column, words == Date ? 0
                : 1 + (words.HasAny(Date) ? 1 : 0) + (words.HasAny(LoanWord.Next) ? 1 : 0));

    private static LoanHeading Figure(ListHeading found, LoanWord words)
    {
        if (words.HasAny(Other | Date | LoanWord.Next))
            return Unused;
        if (words.HasAny(Kind) && !words.HasAny(Frequency))
            return words.HasAny(Term) && words.HasOnly(Kind | Term | Loan) ? new("termUnit") : Unused;
        if (words.HasAny(Late) && LateOf(words) is { } late)
            return new(late, words.HasAny(Due) ? 0 : 1);
        if (words.HasAny(Interest) && words.HasAny(Term) && words.HasOnly(Interest | Term | Loan))
            return new("rateUnit");
        if (words.HasAny(Frequency))
            return words.HasAny(Rate) ? new("rateUnit") : words.HasAny(Parts) ? Unused : new("termUnit");
        if (words.HasAny(Rate | Percent))
            return RateOf(words);
        if (words.HasAny(Earlier) || (words.HasAny(Lent) && words.HasAny(Owed | Due)))
            return Aside("Not used: it is of an earlier day than the balances.");
        if (words.HasAny(Forgiven))
            return Aside("Not used: what was waived or written off is not owed.");
        if (words.HasAny(Paid))
            return words.HasAny(Principal) && words.HasOnly(Principal | Paid | Total | Amount | Loan | Number)
                ? new("paid")
                : Aside("Not used: what was paid is not owed.");
        return !words.HasAny(Parts | Amount) && (words.HasAny(Instalments | Term | Units) || IsCountOfPayments(words))
            ? CountOf(found.Heading, words)
            : AmountOf(found, words);
    }

    private static string? LateOf(LoanWord words) => (words & ~(Late | Due | Owed | Total | Amount | Loan)) switch
    {
        Day or (Day | Count) => "daysLate",
        Principal => "principalLate",
        None => "arrears",
        _ => null,
    };

    private static LoanHeading RateOf(LoanWord words) =>
        words.HasAny(Fee | Penalty | Upfront | Paid | Forgiven | Late)
        || !(words.HasAny(Interest) || (words.HasAny(Rate) && !words.HasAny(Principal | Owed | Payment)))
            ? Unused
            : new("rate", words.HasAny(Interest) ? 1 : 0)
            {
                IsUnclear = words.HasAny(Earlier | Lent | Total | Term | Instalments) || IsMultiple(words),
            };

    private static LoanHeading CountOf(string heading, LoanWord words)
    {
        var isNamed = words.HasAny(Instalments | Term) || IsCountOfPayments(words);
        // "Monthly instalment" is an amount.
        if (words.HasAny(Late | Due) || (words.HasAny(Each) && !words.HasAny(Count | Term))
            || !(isNamed || (words.HasAny(Month | Week) && !Initial().IsMatch(heading))))
            return Unused;
        var rank = OneInstalment().IsMatch(heading) ? 0 : !isNamed ? 1 : words.HasAny(Count) ? 3 : 2;
        return new(words.HasAny(Owed) ? "left" : "duration", rank) { IsUnclear = IsMultiple(words) };
    }

    private static LoanHeading AmountOf(ListHeading found, LoanWord words)
    {
        if (words.HasAny(Units | Each | Flat | Declining))
            return words.HasAny(Interest) && !words.HasAny(Amount | Owed | Due) ? Unclear("rate") : Unused;
        if (words.HasAny(Instalments | Term | Payment))
            return Unused;
        var isOwed = words.HasAny(Owed | Due);
        var rank = words.HasAny(Late) ? 0 : isOwed ? OwedRank : 1;
        return (words & Parts) switch
        {
            Interest => new("interest", rank) { IsUnclear = rank == 1 && words.HasAny(Total | Amount | Lent) },
            Fee or (Fee | Penalty) => new("fee", rank) { IsUnclear = !isOwed && words.HasAny(Upfront | Lent) },
            Penalty => new("penalty", rank),
            not (None or Principal) => Unclear(words.HasAny(Principal) ? "principal" : "interest"),
            _ when words.HasAny(Late) => Unused,
            _ when words.HasAny(Upfront) => Unused,
            _ when words.HasAny(Lent) => words.HasAny(Amount | Principal | Loan) ? new("amount", 2) : Unused,
            Principal when isOwed => new("principal", words.HasAny(Owed) ? 1 : 0),
            Principal => new(words.HasAny(Amount) ? "amount" : "capital"),
            _ when isOwed && (words.HasAny(Total) || found.Contains == "total") =>
                new("total", words.HasAny(Total) && words.HasAny(Owed) ? OwedRank + 1 : OwedRank),
            _ when isOwed => words.HasAny(Owed) ? new("balance") : Unused,
            // "Total loan" may have the interest in it.
            _ when words.HasAny(Total) => words.HasAny(Amount | Loan) ? Unclear("amount") : new("total"),
            _ => words.HasAny(Amount) ? new("amount", words.HasAny(Loan) ? 2 : 0) : Unused,
        };
    }

    private static bool IsCountOfPayments(LoanWord words) => words.HasAny(Count) && words.HasAny(Payment);

    /// <summary>As in "per 4 weeks".</summary>
    private static bool IsMultiple(LoanWord words) => words.HasAny(Number) && words.HasAny(Units);

    private static LoanHeading Unclear(string column) => new(column) { IsUnclear = true };

    private static LoanHeading Aside(string reason) => Unused with { Reason = reason };

    private static LoanHeading Unused => new(Column: null);

    private const int OwedRank = 2;

    // "M/No." is not a number of months.
    [GeneratedRegex(@"\b(?:m|mo|w|p[mw])\b", RegexOptions.IgnoreCase)]
    private static partial Regex Initial();

    // In the singular it is mostly what is paid each time.
    [GeneratedRegex(@"(?:instal+ment|[eé]ch[eé]ance|mensualit[eé]|cuota|parcela|presta[cç][aã]o)\b",
        RegexOptions.IgnoreCase)]
    private static partial Regex OneInstalment();
}
