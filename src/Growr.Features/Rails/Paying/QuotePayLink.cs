namespace Growr.Features.Rails.Paying;

/// <summary>
/// Gives a link an address, an invoice or both, at the present rate. A quote for this token that still holds is kept.
/// RATE_LIMITED for an hour after ten.
/// </summary>
/// <param name="Code">From `createPayLink`.</param>
/// <param name="Token">One of its `ways`; by default the first.</param>
[Anyone, Essential, OnRepeat(Repeat.AlreadyDone)]
internal sealed record QuotePayLink(string Code, string? Token = null) : Command<PayLink>
{
    protected override Task<PayLink> RunAsync(Call call) => call.Get<PayLinks>().QuoteAsync(Code, Token, call.Stop);
}
