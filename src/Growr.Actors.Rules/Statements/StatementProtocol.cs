using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>Which part of a date such as 03/04/2026 comes first.</summary>
[JsonConverter(typeof(CodeEnumConverter<DateOrder>))]
public enum DateOrder
{
    /// <summary>03/04/2026 is the 3rd of April.</summary>
    DayFirst,

    /// <summary>03/04/2026 is the 4th of March.</summary>
    MonthFirst,
}

/// <summary>Which character comes before the decimals of an amount.</summary>
[JsonConverter(typeof(CodeEnumConverter<DecimalSeparator>))]
public enum DecimalSeparator
{
    /// <summary>1,500.00, and 10.000 is ten.</summary>
    Point,

    /// <summary>1.500,00, and 10.000 is ten thousand.</summary>
    Comma,
}

/// <summary>What a column of a statement contains.</summary>
[JsonConverter(typeof(CodeEnumConverter<StatementColumn>))]
public enum StatementColumn
{
    /// <summary>The day of the movement.</summary>
    Date,

    /// <summary>The day from which the money counts. If a file has both dates, this one is used.</summary>
    ValueDate,

    /// <summary>The amount. Money that went out has a minus, unless another column shows the direction.</summary>
    Amount,

    /// <summary>The amount of money that came in.</summary>
    MoneyIn,

    /// <summary>The amount of money that went out.</summary>
    MoneyOut,

    /// <summary>Which way the money went: debit or credit, DR or CR, or a type that shows it.</summary>
    Direction,

    /// <summary>The currency.</summary>
    Currency,

    /// <summary>A reference that can identify the payment.</summary>
    Reference,

    /// <summary>The provider's own ID of the payment, such as a receipt number.</summary>
    TransactionId,

    /// <summary>Whether the payment was completed. Other payments do not count.</summary>
    Status,

    /// <summary>The fee that the provider charged.</summary>
    Fee,

    /// <summary>The balance of the account after the movement.</summary>
    Balance,

    /// <summary>A text that may contain a reference.</summary>
    Description,

    /// <summary>Nothing that the node needs.</summary>
    Ignored,
}

/// <summary>A column in a provider's statements.</summary>
/// <param name="Heading">Heading of the column in the file. Capitals, accents and punctuation make no
/// difference.</param>
/// <param name="Contains">What the column contains.</param>
public sealed record LayoutColumn(string Heading, StatementColumn Contains);

/// <summary>
/// How a provider writes its statements, as saved by an organization. It is used for every file that has all of these
/// headings.
/// </summary>
/// <param name="Name">Name that the organization chooses, such as the provider's; 1 to 60 characters.</param>
/// <param name="Columns">1 to 30 columns. Columns that you leave out are found by their usual headings.</param>
public sealed record StatementLayout(string Name, ImmutableArray<LayoutColumn> Columns)
{
    /// <summary>Order of day and month in its dates; null if the dates show it themselves.</summary>
    public DateOrder? DateOrder { get; init; }

    /// <summary>Character before the decimals of its amounts; null if the amounts show it themselves.</summary>
    public DecimalSeparator? DecimalSeparator { get; init; }

    /// <summary>Currency of its amounts if the file names none; null for the organization's own.</summary>
    public Currency? Currency { get; init; }

    /// <summary>An organization has fewer providers.</summary>
    public const int CountMax = 50;

    /// <summary>What is wrong with it; null when it can be used.</summary>
    internal string? Problem()
    {
        var headings = Columns.Select(column => Headings.Key(column.Heading)).ToList();
        return Name.Trim().Length is 0 or > NameLengthMax
                ? $"A layout has a name of 1 to {NameLengthMax} characters, such as the provider's."
            : Columns.Length is 0 or > ColumnsMax ? $"A layout names 1 to {ColumnsMax} columns."
            : headings.FindIndex(heading => heading.Length is 0 or > HeadingLengthMax) is var wrong and >= 0
                ? $"Column {wrong + 1} has no heading of 1 to {HeadingLengthMax} letters or digits. Copy it "
                    + "from the file."
            : headings.Distinct().Count() < headings.Count ? "Two columns have the same heading."
            : null;
    }

    private const int NameLengthMax = 60;
    private const int ColumnsMax = 30;
    private const int HeadingLengthMax = 100;
}

/// <summary>One movement of an account, as a bank or a provider of mobile money reports it.</summary>
/// <param name="Number">Number of the entry in the statement, from 1.</param>
/// <param name="IsCredit">True if money came in.</param>
/// <param name="Amount">The amount, always above zero.</param>
/// <param name="On">The value date, or else the day on which the entry was booked.</param>
/// <param name="References">References that can identify the payment, the best one first.</param>
public sealed record StatementEntry(
    int Number,
    bool IsCredit,
    Money Amount,
    DateOnly On,
    ImmutableArray<string> References
)
{
    /// <summary>Number of the line in the file where the entry begins.</summary>
    public int Line { get; init; }

    /// <summary>True if the entry takes back an earlier one.</summary>
    public bool IsReversal { get; init; }

    /// <summary>The columns that have a figure in this line, but are not used. A layout can name them.</summary>
    public ImmutableArray<string> UnusedColumns { get; init; } = [];

    /// <summary>Texts that may contain a reference; never in the API, since they name people.</summary>
    [JsonIgnore]
    public string Text { get; init; } = "";

    /// <summary>
    /// The one that the bank gave it, where the format tells. A payer may use the same one every month.
    /// </summary>
    [JsonIgnore]
    public string? BankReference { get; init; }

    /// <summary>The reference with which a line is entered that has none.</summary>
    [JsonIgnore]
    public string? MadeReference { get; init; }

    /// <summary>The references by which the books may know it.</summary>
    public ImmutableArray<string> Names() => MadeReference is { } made ? [made] : References;

    /// <summary>The amount, with a minus if it went out.</summary>
    internal Money Signed() => IsCredit ? Amount : -Amount;
}

/// <summary>Why a line of a statement is not an entry.</summary>
[JsonConverter(typeof(CodeEnumConverter<SkippedBecause>))]
public enum SkippedBecause
{
    /// <summary>It could not be read. Check it yourself.</summary>
    Unreadable,

    /// <summary>The payment failed, was reversed, or is still pending.</summary>
    NotCompleted,

    /// <summary>It moved no money.</summary>
    NoMoney,
}

/// <summary>A line of a statement that is not an entry.</summary>
/// <param name="Line">Number of the line in the file, from 1.</param>
/// <param name="Value">The text in the line that the reason is about. It can be empty.</param>
/// <param name="Because">Why the line is not an entry.</param>
/// <param name="Reason">The reason in a sentence.</param>
public sealed record SkippedLine(int Line, string Value, SkippedBecause Because, string Reason)
{
    /// <param name="line">Of the file.</param>
    /// <param name="value">At fault.</param>
    /// <param name="reason">What is said of it, such as "is not a date."</param>
    /// <param name="because">Why it does not count.</param>
    internal static SkippedLine Of(
        int line,
        string value,
        string reason,
        SkippedBecause because = SkippedBecause.Unreadable
    )
    {
        value = value.Length > ValueLengthMax ? $"{value[..ValueLengthMax]}…" : value;
        return new SkippedLine(
            line,
            value,
            because,
            value.Length == 0 ? $"Line {line} {reason}" : $"Line {line}: \"{value}\" {reason}"
        );
    }

    private const int ValueLengthMax = 100;
}

/// <summary>Days that a statement covers, the last one included.</summary>
public readonly record struct StatementPeriod(DateOnly From, DateOnly Until)
{
    public bool Has(DateOnly day) => day >= From && day <= Until;

    /// <summary>What a statement says it covers, or else the days of its entries.</summary>
    internal static ImmutableArray<StatementPeriod> Of(
        StatementPeriod? stated,
        IReadOnlyCollection<StatementEntry> entries
    ) =>
        stated is { } period ? [period]
        : entries.Count == 0 ? []
        : [new StatementPeriod(entries.Min(entry => entry.On), entries.Max(entry => entry.On))];
}

/// <summary>What a file says, in whatever format.</summary>
/// <param name="Entries">The movements that count.</param>
/// <param name="Skipped">Lines that are not among them, with the reason.</param>
/// <param name="Periods">The days it covers; none when it neither says so nor has entries.</param>
public sealed record Statement(
    ImmutableArray<StatementEntry> Entries,
    ImmutableArray<SkippedLine> Skipped,
    ImmutableArray<StatementPeriod> Periods
)
{
    /// <summary>The balances of each account and period for which the file states any.</summary>
    public ImmutableArray<StatementBalances> Balances { get; init; } = [];

    /// <summary>The columns of its tables; none for a format without columns.</summary>
    public ImmutableArray<SentColumn> Columns { get; init; } = [];

    /// <summary>
    /// Makes a reference for each credit without one. Every file that has the whole day gives the same, so that the
    /// money is never entered twice.
    /// </summary>
    public Statement WithMadeReferences(PaymentRail account, int? bankAccount = null)
    {
        var counts = new Dictionary<(DateOnly, Money), int>();
        return this with { Entries = [.. Entries.Select(Named)] };

        StatementEntry Named(StatementEntry entry)
        {
            if (entry is not { IsCredit: true, References: [], On: var on, Amount: var amount })
                return entry;
            var number = counts[(on, amount)] = counts.GetValueOrDefault((on, amount)) + 1;
            var made = $"{account}{bankAccount} {on:O} {amount.Currency} {amount.ToDecimalString()} No {number}";
            return entry with { MadeReference = made };
        }
    }
}

/// <summary>What is known of a file besides its content.</summary>
/// <param name="Currency">Of amounts that name none.</param>
/// <param name="Today">Banks report nothing of the future.</param>
public sealed record StatementHints(Currency Currency, DateOnly Today)
{
    /// <summary>What the sender says of its dates.</summary>
    public DateOrder? DateOrder { get; init; }

    /// <summary>What the sender says of its amounts.</summary>
    public DecimalSeparator? DecimalSeparator { get; init; }

    /// <summary>What the sender of a list says of the parts that its workbook hides.</summary>
    public HiddenAnswers Hidden { get; init; }

    /// <summary>The plain headings that the sender gives columns, by their hints, headings or letters; empty for a
    /// column left out. In a statement they are the names of <see cref="StatementColumn"/>.</summary>
    public ImmutableDictionary<string, string> Renamed { get; init; } = [];

    /// <summary>The organization's, to whose day a time with another zone belongs; null to keep the day.</summary>
    public TimeZoneInfo? Zone { get; init; }

    /// <summary>What the organization has saved.</summary>
    public ImmutableArray<StatementLayout> Layouts { get; init; } = [];

    /// <summary>Ends the reading with <see cref="OperationCanceledException"/>.</summary>
    public CancellationToken Stop { get; init; }

    /// <summary>A file with more is refused. Skipped lines count, and so does each transaction of a batch.</summary>
    public int EntriesMax { get; init; } = FileEntriesMax;

    /// <summary>A month of a busy paybill number; about 60 MB as camt.053.</summary>
    public const int FileEntriesMax = 50_000;
}

/// <summary>A file that cannot be read as a statement, or not before the sender says more about it.</summary>
/// <param name="message">What is wrong and what to do.</param>
/// <param name="argument">What is at fault, or what to send.</param>
public sealed class StatementException(string message, string argument = StatementException.File) : Exception(message)
{
    public const string File = "statement";

    public string Argument => argument;

    /// <summary>The same as a question with answers; null if only another file helps.</summary>
    public FileQuestion? Question { get; init; }

    /// <summary>The columns as far as they were read, so that the sender can give them other meanings.</summary>
    public ImmutableArray<SentColumn> Columns { get; internal set; } = [];

    internal static StatementException TooMany(StatementHints hints) =>
        new(
            hints.EntriesMax < StatementHints.FileEntriesMax
                ? $"At most {hints.EntriesMax} entries are read from this argument. POST the file to "
                    + $"/statements, which takes {StatementHints.FileEntriesMax}."
                : $"At most {hints.EntriesMax} entries are read from one file. Export shorter periods, such as "
                    + "one week each, and send them one by one."
        );
}
