using Growr.Features.Accounts;

namespace Growr.Features.Newcomers;

/// <summary>
/// Asks a lender of this node to admit you as a member. Always true, also for a number that the lender knows. Nothing
/// is sent to the number until an admin admits you. RATE_LIMITED after five requests from one address in a day, and
/// LIMIT_EXCEEDED while the lender has 200 open ones.
/// </summary>
/// <param name="ProjectKey">Key of a project that is open to newcomers; NOT_FOUND for any other.</param>
/// <param name="Name">Your name, 1 to 120 characters.</param>
/// <param name="Phone">Your mobile number: with + and the country code, or as dialled in the lender's country.</param>
[Anyone, OnRepeat(Repeat.KeptAnswer)]
internal sealed record AskToJoin(ProjectKey ProjectKey, string Name, string Phone) : Command<bool>, IAnonymous
{
    protected override Task<bool> RunAsync(Call call)
    {
        var lender = call.Get<Market>().LenderOf(ProjectKey, one => one.ForBorrowers());
        var person = new Newcomer(
            NewMember.Checked(Name), Input.NewPhone(Phone, lender.Country).Value, null, call.Caller.Language.Code);
        return call.Get<JoinRequests>().AddAsync(call.Attempt, lender.Id, ProjectKey, person);
    }
}
