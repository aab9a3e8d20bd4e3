using Growr.Features.Registers;

namespace Growr.Features.Imports;

/// <summary>A loan that a row can name, with the day of its payout or else of its application.</summary>
internal sealed record NamedLoan(LoanKey Key, PersonEntry Borrower, Money Amount, DateOnly On);
