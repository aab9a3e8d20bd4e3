using System.Globalization;
using Growr.Actors.Common;

namespace Growr.Actors.Books;

/// <summary>Where things stand in a book. Keys sort so that one range is one project, one loan, one month.</summary>
public static class BookKeys
{
    /// <summary>What the book is; the first entry of every book.</summary>
    public const string About = "m/book";

    public static string Project(ProjectKey project) => $"p/{project}";
    /// <summary>Before the keys of all projects.</summary>
    public const string AllProjects = "p/";

    /// <summary>Before the keys of all loans.</summary>
    public const string AllLoans = "l/";

    /// <summary>Before the keys of all declined applications.</summary>
    public const string AllDeclined = "a/";

    /// <summary>Before the keys of all investment intents.</summary>
    public const string AllIntents = "i/";

    /// <summary>Before the keys of all movements of capital.</summary>
    public const string AllFunding = "f/";

    /// <summary>Before the keys of all changes of the deposits that cover losses.</summary>
    public const string AllDepositsUsed = "d/";

    /// <summary>Before the keys of the days from which missing cash is a debt, one for each project.</summary>
    public const string AllCashOwed = "o/";

    /// <summary>Before the keys of all payments.</summary>
    public const string AllPayments = "pay/";

    /// <summary>Before the keys of all statuses of credentials.</summary>
    public const string AllStatus = "s/";

    public static string Status(int index) => $"{AllStatus}{index.ToString("D6", CultureInfo.InvariantCulture)}";
    public static string Loan(ProjectKey project, string loan) => $"l/{project}/{loan}";
    public static string LoanEvent(LoanKey loan, long seq) => $"le/{loan}/{Padded(seq)}";
    public static string Declined(ProjectKey project, LoanKey application) => $"a/{project}/{application}";
    public static string DeclinedOf(ProjectKey project) => $"{AllDeclined}{project}/";
    public static string LoanEvents(LoanKey loan) => $"le/{loan}/";
    public static string PaymentsOf(LoanKey loan) => $"{AllPayments}{loan}/";
    public static string Funding(ProjectKey project, long seq) => $"f/{project}/{Padded(seq)}";
    public static string DepositsUsed(ProjectKey project, long seq) => $"{AllDepositsUsed}{project}/{Padded(seq)}";
    public static string LostCashOf(ProjectKey project) => $"g/{project}/";
    public static string LostCash(ProjectKey project, long seq, DateOnly on) =>
        $"{LostCashOf(project)}{Padded(seq)}/{on:O}";

    public static string UsedCashOf(ProjectKey project) => $"u/{project}/";
    public static string UsedCash(ProjectKey project, long seq, DateOnly on) =>
        $"{UsedCashOf(project)}{Padded(seq)}/{on:O}";

    public static string CashOwedFrom(ProjectKey project) => $"{AllCashOwed}{project}/from";
    public static string CostWriteOffsOf(ProjectKey project) => $"w/{project}/";
    public static string CostWriteOff(ProjectKey project, long seq) => $"{CostWriteOffsOf(project)}{Padded(seq)}";

    public static string IntentsOf(ProjectKey project) => $"{AllIntents}{project}/";
    public static string Intent(ProjectKey project, IntentId intent) => $"{AllIntents}{project}/{intent}";
    public static string Payment(LoanKey loan, PaymentKey payment) => $"pay/{loan}/{payment}";
    /// <summary>Before the keys of all monthly figures.</summary>
    public const string AllAggregates = "agg/";

    public static string Aggregate(ProjectKey project, string month) => $"{AllAggregates}{project}/{month}";
    public static string PaymentMonth(ProjectKey project, string month) => $"pm/{project}/{month}";
    public static string ClosedMonth(string month) => $"c/{month}";
    public static string Trail(long seq) => $"t/{Padded(seq)}";
    public static string Index(string index, string value, string key) => $"x/{index}/{value}/{key}";

    private static string Padded(long seq) => seq.ToString("D20", CultureInfo.InvariantCulture);
}
