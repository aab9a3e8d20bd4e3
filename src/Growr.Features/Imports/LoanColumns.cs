using System.Collections.Immutable;
using System.Diagnostics;
using Growr.Actors.Statements;

namespace Growr.Features.Imports;

/// <summary>
/// Which heading of a list of loans is which column, seen beside the others. Where that is open, the sender is asked.
/// </summary>
internal sealed class LoanColumns
{
    private readonly ListHeading[] _found;
    private readonly LoanHeading[] _read;
    private readonly Dictionary<string, int> _places;

    private LoanColumns(ListHeading[] found, Currency currency)
    {
        (_found, _read) = (found, Array.ConvertAll(found, one => LoanHeading.Of(one, currency)));
        Demote("interest", "interestLate", one => one.Words.HasAny(LoanWord.Late));
        Demote("termUnit", "frequency", one => !one.Words.HasAny(LoanWord.Term));
        if (_read.Any(one => one.Column == "duration" && one.Words.HasAny(LoanWord.Count)
            && one.Words.HasAny(LoanWord.Instalments | LoanWord.Payment)))
            Demote("duration", "term", one => one.Words.HasAny(LoanWord.Term) && !one.Words.HasAny(LoanWord.Count));
        _places = _read.Index().Where(one => one.Item is { Column: not null, IsUnclear: false })
            .GroupBy(one => one.Item.Column!)
            .ToDictionary(same => same.Key, same => same.MaxBy(one => one.Item.Rank).Index);
        if (Has("amount") && Has("principal"))
            _places.Remove("capital");
        if (HasPrincipal && Has("total"))
            _places.Remove("balance");
        // What was lent less what was paid is owed only if nothing else has changed it, and all payments are counted.
        if (HasPrincipal || Has("balance") || Has("total") || _read.Any(one =>
                one.Words.HasAny(LoanWord.Earlier | LoanWord.Forgiven)
                && one.Words.HasAny(LoanWord.Principal | LoanWord.Owed)))
            _places.Remove("paid");
    }

    /// <inheritdoc cref="ListForm.Review"/>
    public static ListHeading[] Review(ListHeading[] found, Currency currency)
    {
        var own = PersonHeadings.Review(found, currency);
        var columns = new LoanColumns(own, currency);
        return [.. own.Select((one, place) => one.Rival is null ? columns.Reviewed(place) : one)];
    }

    /// <inheritdoc cref="ListForm.Readings"/>
    public static IEnumerable<ListHeading> Readings(string column) => column switch
    {
        "capital" => [.. Readings("principal"), .. Readings("amount")],
        "balance" => [.. Readings("principal"), .. Readings("total")],
        "paid" => [new("Principal paid", column, PlainMeaningOf(column)), .. Readings("principal")],
        "rate" =>
        [
            new(PlainHeadingOf(column), column, PlainMeaningOf(column)),
            new("Interest rate per month", column, PlainMeaningOf(column, LoanWord.Month)),
        ],
        _ => [new(PlainHeadingOf(column), column, PlainMeaningOf(column))],
    };

    /// <inheritdoc cref="ListForm.Meanings"/>
    public static ImmutableArray<ListHeading> Meanings =>
    [
        Taken("Member number", "member"), Taken("Phone", "phone"), Taken("Name", "name"),
        Taken("Loan number", "number"), Taken("Loan amount", "amount"), Taken("Paid out on", "paidOutOn"),
        Taken("Number of instalments", "duration"),
        new("Term in months", "duration", "How long the loan runs, in months."),
        new("Term in weeks", "duration", "How long the loan runs, in weeks."),
        Taken("Instalments left", "left"), Taken("Maturity date", "endsOn"), Taken("Frequency", "termUnit"),
        new("Instalment amount", "instalment", "The amount of one instalment."),
        .. Readings("principal"),
        .. ((string[])["interest", "fee", "penalty"]).Select(part => Taken(ListHeading.AddedTo(part), part)),
        .. Readings("total"), Taken("Principal paid", "paid"), Taken("Interest paid", "interestPaid"),
        Taken("Penalties paid", "penaltiesPaid"), .. Readings("rate"), .. Readings("rateUnit"),
        Taken("Next due date", "nextDueOn"), Taken("Days late", "daysLate"), Taken("Arrears", "arrears"),
        Taken("Principal overdue", "principalLate"), Taken("Status", "status"), Taken("Currency", "currency"),
        Taken("Interest method", "method"),
        Taken(ListHeading.AddedTo(ListedGuarantors.Column), ListedGuarantors.Column),
    ];

    public static ListHeading Taken(string heading, string column, LoanWord words = LoanWord.None) =>
        new(heading, column, PlainMeaningOf(column, words));

    /// <summary>"Principal" is what was lent beside a balance, and what is owed beside the amount.</summary>
    private bool HasPrincipal => Has("principal") || (Has("amount") && Has("capital"));

    private bool Has(string column) => _places.ContainsKey(column);

    /// <summary>Gives some headings of a column another meaning, if the list has a better one for it.</summary>
    private void Demote(string column, string other, Func<LoanHeading, bool> isOther)
    {
        var places = _read.Index().Where(one => one.Item.Column == column && !one.Item.IsUnclear)
            .ToLookup(one => isOther(one.Item), one => one.Index);
        foreach (var place in places.Contains(false) ? places[true] : [])
            _read[place] = _read[place] with { Column = other };
    }

    private ListHeading Reviewed(int place)
    {
        var (heading, read) = (_found[place].Heading, _read[place]);
        var unused = ListHeading.Unused(heading);
        if (read.Column is { } column && _places.TryGetValue(column, out var taken))
        {
            if (taken == place)
                return new ListHeading(heading, column, MeaningOf(column, read.Words));
            // A column of figures that is not used is asked about anyway.
            return read.IsUnclear || (read.Rank < _read[taken].Rank && column is not ("paidOutOn" or "nextDueOn"))
                ? unused
                : unused.RivalOf(column);
        }
        if (read.IsUnclear && !(read.Column is "capital" or "balance" or "total" && Has("principal")))
            return Asking(unused, place, read.Column!);
        return AskingBeside(unused with { Meaning = read.Reason ?? unused.Meaning }, read.Words);
    }

    /// <summary>Beside "Interest paid", a column "Interest" may be what was charged, or what is left.</summary>
    private ListHeading AskingBeside(ListHeading heading, LoanWord words)
    {
        var column = (words & LoanWord.Parts) switch
        {
            LoanWord.Interest => "interest",
            LoanWord.Fee => "fee",
            LoanWord.Penalty => "penalty",
            LoanWord.Principal or LoanWord.None when Has("amount") && Has("capital") && !Has("balance") => "capital",
            LoanWord.Principal or LoanWord.None when !HasPrincipal && !Has("balance") => "total",
            _ => "",
        };
        return words.HasAny(LoanWord.Paid | LoanWord.Forgiven)
            && !words.HasAny(LoanWord.Date | LoanWord.Other | LoanWord.Kind)
            && _places.TryGetValue(column, out var place)
            && !_read[place].Words.HasAny(LoanWord.Owed | LoanWord.Due | LoanWord.Late)
                ? Asking(heading, place, column)
                : heading;
    }

    private ListHeading Asking(ListHeading heading, int place, string column) =>
        heading with { Question = Question(place, column), Doubt = (place, column) };

    private string Question(int place, string column) =>
        $"The heading {Quoted(place)} can mean more than one thing. Rename it to \"{PlainHeadingOf(column)}\" if that "
        + "is what the column contains, or remove the column.";

    private string Quoted(int place) => TypedText.Quoted(_found[place].Heading);

    public static string PlainHeadingOf(string column) => column switch
    {
        "member" => "Member number",
        "paidOutOn" => "Paid out on",
        "nextDueOn" => "Next due date",
        "principal" or "capital" or "balance" or "paid" => "Principal owed",
        "interest" => "Interest owed",
        "fee" => "Fees owed",
        "penalty" => "Penalties owed",
        "total" => "Total owed",
        "amount" => "Loan amount",
        "rate" => "Interest rate per year",
        "rateUnit" => "Rate unit",
        "duration" => "Instalments",
        "left" => "Instalments left",
        "termUnit" => "Frequency",
        _ => throw new UnreachableException(column),
    };

    private string MeaningOf(string column, LoanWord words) => column switch
    {
        "capital" => MeaningOf(Has("amount") ? "principal" : "amount", words),
        "balance" => MeaningOf(HasPrincipal ? "total" : "principal", words),
        _ => PlainMeaningOf(column, words),
    };

    private static string PlainMeaningOf(string column, LoanWord words = LoanWord.None) => column switch
    {
        "number" => "The number that the loan had before.",
        "member" => "The member number.",
        "phone" => "The member's phone number.",
        "name" => "The member's name.",
        "amount" => "The amount that was lent.",
        "principal" => "The principal that is still owed.",
        "paid" => "The principal that was paid back. The rest of the amount lent is still owed.",
        "interest" => "The interest that is still owed.",
        "fee" => "The fees that are still owed.",
        "penalty" => "The penalties that are still owed.",
        "interestPaid" => "The interest that was paid before. It counts towards the limit for interest and penalties.",
        "penaltiesPaid" =>
            "The penalties that were paid before. They count towards the limit for interest and penalties.",
        "total" => "All that is still owed: principal, interest, fees and penalties.",
        "paidOutOn" => "The day on which the loan was paid out.",
        "nextDueOn" => "The due date of the oldest instalment that is not paid.",
        "rate" when words.HasAny(LoanWord.Month) => "The interest in percent a month. A year has 12 times as much.",
        "rate" when words.HasAny(LoanWord.Units & ~LoanWord.Year) =>
            "The interest in percent for the period that the heading names.",
        "rate" => "The interest in percent a year, unless the row names another period.",
        "rateUnit" => "The period for which the interest rate is given.",
        "duration" when words.HasAny(LoanWord.Units) =>
            "How long the loan runs. It is converted to instalments of the project.",
        "duration" => "The number of instalments, unless the row names a unit such as weeks.",
        "left" when words.HasAny(LoanWord.Units) =>
            "How long the loan still runs. It is converted to instalments of the project.",
        "left" => "The number of instalments that are not paid yet.",
        "termUnit" or "frequency" => "The unit of the term, or how often instalments are due.",
        "status" => "The status. Only running loans are imported.",
        "currency" => "The currency. It must be that of the project.",
        "method" => "The interest method. It must be that of the project.",
        ListedGuarantors.Column => "The members who have guaranteed the loan on paper.",
        "instalment" => "The loan keeps this instalment.",
        "term" => "It is compared with the schedule of the loan.",
        "endsOn" => "The due date of the last instalment.",
        "daysLate" => "The number of days that the loan is late.",
        "principalLate" => "The principal that is overdue.",
        "arrears" or "interestLate" => "The arrears. They show which instalment is the oldest unpaid one.",
        _ => throw new UnreachableException(column),
    };
}
