namespace Growr.Features.Rates;

/// <summary>A rate that waits for a second admin, for 24 hours at most.</summary>
/// <param name="Rate">What is proposed.</param>
/// <param name="By">The first admin.</param>
internal sealed record RateProposal(ExchangeRate Rate, ActorId By);

/// <summary>What is known of the price of a token in one currency.</summary>
/// <param name="Token">BTC, or USD for all dollar tokens.</param>
/// <param name="Currency">The currency of the price.</param>
/// <param name="Rate">The rate that counts now; null if there is none.</param>
/// <param name="OfSources">What each source has said in the last ten minutes.</param>
/// <param name="Silent">The names of the other sources.</param>
/// <param name="Proposal">What waits for a second admin; null if nothing does.</param>
internal sealed record RateStanding(
    string Token, Currency Currency, ExchangeRate? Rate, IReadOnlyList<ExchangeRate> OfSources,
    IReadOnlyList<string> Silent, RateProposal? Proposal);
