using Growr.Actors.Tenancy;

namespace Growr.Features.Tenancy;

/// <summary>
/// Changes the details of your organization. What you leave out stays, also within `workingDays` and `publicProfile`.
/// CONFLICT if they have changed since you read them.
/// </summary>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.RunAgain)]
internal sealed record UpdateOrganization(OrganizationTexts Changes, int ExpectedVersion) : Command<OrganizationView>
{
    protected override Task<OrganizationView> RunAsync(Call call)
    {
        var (present, given) = (call.Organization, GivenFields?["changes"]);
        var whole = Changes with
        {
            WorkingDays = Changes.WorkingDays?.Keeping(present.WorkingDays, given?["workingDays"]),
            PublicProfile = Changes.PublicProfile?.Keeping(present.PublicProfile, given?["publicProfile"]),
        };
        return (this with { Changes = whole }).ChangeAsync(call);
    }

    private async Task<OrganizationView> ChangeAsync(Call call)
    {
        var calendar = await CalendarChangeAsync(call);
        if (calendar is not null && call.Organization.Version == ExpectedVersion)
            await calendar.MarkAsync(call);
        var changed = await call.ShownAsync(call.Change(call.Tenant, Changes.With(call.Command, ExpectedVersion) with
        {
            Policy = Changes.ApprovalPolicy is { } policy
                ? new(call.NewId("policy request"), call.User, policy, null)
                : null,
            PublicProfile = Changes.PublicProfile is { } profile
                ? Checked(profile, Changes.Country ?? call.Node.FindOrganization(call.Tenant)?.Country)
                : null,
        }));
        // A repeat that comes after another change must not speak for the present calendar.
        if (calendar is not null && changed.Version == ExpectedVersion + 1)
        {
            await HolidayProposal.SubmitAsync(call, calendar);
            await call.Get<IMeetingCalendar>().FollowAsync(call, calendar);
        }
        return changed;
    }

    private static PublicProfile Checked(PublicProfile typed, string? country)
    {
        const string Argument = "changes.publicProfile";
        var phone = Line(typed.Phone, "phone");
        var email = Line(typed.Email, "email");
        return new(
            Line(typed.Town, "town"),
            phone is null ? null : TypedPhone.Spaced(Input.Phone(phone, country, $"{Argument}.phone").Value),
            email is null ? null : Input.Email(email, $"{Argument}.email").Value,
            Line(typed.Purpose?.ReplaceLineEndings(" "), "purpose", PublicProfile.PurposeLengthMax));

        static string? Line(string? text, string field, int lengthMax = PublicProfile.ContactLengthMax)
        {
            if (string.IsNullOrWhiteSpace(text)) return null;
            Input.Plain(text, $"{Argument}.{field}");
            return text.Trim().Length <= lengthMax
                ? text.Trim()
                : throw RefusedError.Invalid($"{Argument}.{field}", $"Shorten this to {lengthMax} characters.");
        }
    }

    // A repeat after a crash no longer finds the previous calendar, so all holidays are new to it.
    private async Task<CalendarChange?> CalendarChangeAsync(Call call) =>
        Changes.WorkingDays is { } after && call.Receipt is null && after.Fault() is null
        && await call.Node.Dates.OfAsync(call.Tenant) is { } today
            ? new(call.Organization.Version == ExpectedVersion ? call.Organization.WorkingDays : null, after, today)
            : null;
}
