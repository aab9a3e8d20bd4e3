using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Investing;

/// <summary>
/// Why `changeDetails` and `changeRemoteDetails` would refuse you a new account, whatever you send; otherwise null.
/// </summary>
[Named("newAccountObstacle"), Needs(Act.HandleIntents)]
internal sealed record GetNewAccountObstacle : Query<Refusal?>
{
    protected override async Task<Refusal?> RunAsync(Call call) =>
        call.Caller.IsOfFund ? null : await call.SettledFactorFaultAsync();
}
