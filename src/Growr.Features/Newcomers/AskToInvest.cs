using Growr.Features.Accounts;

namespace Growr.Features.Newcomers;

/// <summary>
/// Asks a lender of this node for an invitation to invest, without an account. It answers as `askToJoin` does, and has
/// the same limits.
/// </summary>
/// <param name="ProjectKey">Key of a public project that takes capital and is not `isInviteOnly`; NOT_FOUND for any
/// other.</param>
/// <param name="Name">Your name, 1 to 120 characters.</param>
/// <param name="Email">Your e-mail address.</param>
[Anyone, OnRepeat(Repeat.KeptAnswer)]
internal sealed record AskToInvest(ProjectKey ProjectKey, string Name, string Email) : Command<bool>, IAnonymous
{
    protected override Task<bool> RunAsync(Call call)
    {
        var lender = call.Get<Market>().LenderOf(ProjectKey, one => one.ForInvestors().Where(it => !it.IsInviteOnly));
        var person = new Newcomer(NewMember.Checked(Name), null, Input.Email(Email).Value, call.Caller.Language.Code);
        return call.Get<JoinRequests>().AddAsync(call.Attempt, lender.Id, ProjectKey, person);
    }
}
