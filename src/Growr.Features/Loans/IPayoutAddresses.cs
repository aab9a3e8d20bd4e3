using Growr.Actors.Lending;

namespace Growr.Features.Loans;

/// <summary>Checks the addresses to which the node can pay out a loan by itself.</summary>
internal interface IPayoutAddresses
{
    /// <returns>The checked form; null where the node has no such rail.</returns>
    /// <exception cref="RefusedError">VALIDATION.</exception>
    PayoutTo? Checked(PayoutTo? to);
}
