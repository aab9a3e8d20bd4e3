using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Node.Lists;

/// <summary>What a list of loans is sorted by.</summary>
[JsonConverter(typeof(CodeEnumConverter<LoanOrder>))]
public enum LoanOrder
{
    /// <summary>Project and key of the loan. This order never changes.</summary>
    Key,

    /// <summary>Name of the borrower.</summary>
    Borrower,

    /// <summary>Day of the application.</summary>
    AppliedOn,

    /// <summary>Contract amount.</summary>
    Amount,

    /// <summary>Everything that is owed.</summary>
    Outstanding,

    /// <summary>Due date of the oldest unpaid instalment.</summary>
    NextDueOn,

    /// <summary>Days past due.</summary>
    DaysPastDue,
}
