namespace Growr.Features.Rails.Paying;

/// <summary>What a link for a repayment shows. NOT_FOUND for a wrong code, and after 30 days.</summary>
/// <param name="Code">From `createPayLink`.</param>
/// <param name="LoanKey">If it is given, a link of another loan is NOT_FOUND.</param>
[Named("payLink"), Anyone]
internal sealed record FindPayLink(string Code, LoanKey? LoanKey = null) : Query<PayLink>
{
    protected override Task<PayLink> RunAsync(Call call) => call.Get<PayLinks>().ShownAsync(Code, LoanKey);
}
