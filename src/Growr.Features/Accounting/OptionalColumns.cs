namespace Growr.Features.Accounting;

/// <summary>The columns that exports have only if the organization uses what they show. Closings store the numbers.
/// </summary>
[Flags]
internal enum OptionalColumns
{
    None = 0,
    Branch = 1,
    BankAccount = 2,
    Purpose = 4,
}
