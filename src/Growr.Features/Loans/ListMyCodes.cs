using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>
/// Codes that wait for you as a borrower. Tell one to the agent, or enter it yourself, only if what it confirms is
/// true.
/// </summary>
[Named("myCodes"), Needs(Act.ReadLoans), Essential]
internal sealed record ListMyCodes : Query<IReadOnlyList<WaitingCode>>
{
    protected override async Task<IReadOnlyList<WaitingCode>> RunAsync(Call call)
    {
        call.Needs(Scope.Self);
        HashSet<string> own = [.. await call.OwnSubjectsAsync(), PendingCodes.OfGuarantor(call.User)];
        return [.. call.Get<PendingCodes>().Of(own, call.Now)];
    }
}
