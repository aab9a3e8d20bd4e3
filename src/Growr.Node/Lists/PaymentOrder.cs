using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Node.Lists;

/// <summary>What a list of payments is sorted by.</summary>
[JsonConverter(typeof(CodeEnumConverter<PaymentOrder>))]
public enum PaymentOrder
{
    /// <summary>Loan and key of the payment. This order never changes.</summary>
    Key,

    /// <summary>Value date.</summary>
    On,

    /// <summary>Amount.</summary>
    Amount,

    /// <summary>Name of the borrower.</summary>
    Borrower,
}
