using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>
/// Changes a person's name, language or profile: your own, or with `userId` that of a person in your organization. A
/// borrower's answers are stored only after they have agreed to the organization's consent text. CONFLICT if the
/// profile has changed since you read it.
/// </summary>
/// <param name="Changes">Changes to a person's profile. What you leave out stays as it is.</param>
/// <param name="ExpectedVersion">`version` of the record when you read it. CONFLICT if it has changed since.</param>
/// <param name="UserId">The person; by default yourself.</param>
[Needs(Act.ChangeUsers), ForKeys(ApiRight.ManageMembers), OnRepeat(Repeat.RunAgain)]
internal sealed record UpdateUser(UserTexts Changes, int ExpectedVersion, ActorId? UserId = null) : Command<User>
{
    protected override async Task<User> RunAsync(Call call)
    {
        var found = await call.SelfOrAsync(UserId);
        call.RequireBorrowerIfKey(found.Type);
        var form = found.Type == UserType.Borrower ? call.Node.FindOrganization(found.Tenant)?.ProfileForm : null;
        var isOwn = found.Id == call.User;
        var updated = (await call.Get<Profiles>().UpdateAsync(
            found.Id, Changes.Checked(form, isOwn), form, ExpectedVersion, call)).OrThrow();
        return isOwn ? updated : updated with { Profile = null };
    }
}
