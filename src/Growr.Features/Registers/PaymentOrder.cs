using System.Text.Json.Serialization;

namespace Growr.Features.Registers;

/// <summary>What a list of payments is sorted by.</summary>
[JsonConverter(typeof(CodeEnumConverter<PaymentOrder>))]
internal enum PaymentOrder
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
