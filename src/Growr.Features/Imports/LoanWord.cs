namespace Growr.Features.Imports;

/// <summary>What the words of a heading or a cell say of a loan's figure.</summary>
[Flags]
internal enum LoanWord : long
{
    None = 0,

    /// <summary>A word that is not understood, and so may change anything.</summary>
    Unknown = 1L << 0,
    Number = 1L << 1,
    Principal = 1L << 2,
    Interest = 1L << 3,
    Fee = 1L << 4,
    Penalty = 1L << 5,
    Amount = 1L << 6,
    Loan = 1L << 7,
    Total = 1L << 8,
    Owed = 1L << 9,

    /// <summary>Owed, perhaps only with the next instalment.</summary>
    Due = 1L << 10,

    /// <summary>The part that is overdue.</summary>
    Late = 1L << 11,

    /// <summary>As it was at the payout.</summary>
    Lent = 1L << 12,
    Paid = 1L << 13,
    Payment = 1L << 14,
    Forgiven = 1L << 15,

    /// <summary>Of a day before that of the balances.</summary>
    Earlier = 1L << 16,
    Final = 1L << 17,

    /// <summary>Of fees that are mostly paid at the payout.</summary>
    Upfront = 1L << 18,

    /// <summary>Of something or somebody else.</summary>
    Other = 1L << 19,
    Date = 1L << 20,
    Next = 1L << 21,
    Rate = 1L << 22,
    Percent = 1L << 23,
    Flat = 1L << 24,
    Declining = 1L << 25,
    Instalments = 1L << 26,
    Term = 1L << 27,
    Count = 1L << 28,
    Frequency = 1L << 29,

    /// <summary>For each period: "monthly" rather than "months".</summary>
    Each = 1L << 30,
    Day = 1L << 31,
    Week = 1L << 32,
    Fortnight = 1L << 33,
    Month = 1L << 34,
    Quarter = 1L << 35,
    Year = 1L << 36,

    /// <summary>A type or a method, which is never a figure itself.</summary>
    Kind = 1L << 37,

    Parts = Principal | Interest | Fee | Penalty,
    Units = Day | Week | Fortnight | Month | Quarter | Year,
}
