namespace Growr.Actors.Common;

/// <summary>What arrived on a chain or by Lightning, and how it was counted.</summary>
/// <param name="Amount">The tokens.</param>
/// <param name="Rate">Their price in the project's currency.</param>
/// <param name="Address">The address that got them, or the hash of the invoice.</param>
public sealed record TokenValue(TokenAmount Amount, ExchangeRate Rate, string Address);
