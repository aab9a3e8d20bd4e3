using Growr.Actors.Tenancy;

namespace Growr.Features.Newcomers;

/// <summary>Open requests to join your organization or to invest, oldest first. Each ends after 30 days.</summary>
[Named("joinRequests"), Needs(Act.ManageOrganization, InSuspension = true)]
internal sealed record ListJoinRequests : ListQuery<Page<JoinRequest>>
{
    protected override async Task<Page<JoinRequest>> RunAsync(Call call) => this.PageOf(
        await call.Get<JoinRequests>().OpenAsync(call.OwnTenant), "join/",
        one => $"{one.AskedAt.UtcTicks:D20}/{one.Id}");
}

/// <summary>A request from a public page. Nobody has checked what the person typed.</summary>
/// <param name="Id">ID of the request.</param>
/// <param name="ProjectKey">Key of the project that the person is interested in.</param>
/// <param name="Name">Name of the person.</param>
/// <param name="Phone">Phone number of a person who wants to borrow; null for an investor.</param>
/// <param name="Email">E-mail address of an investor; null for a person who wants to borrow.</param>
/// <param name="Locale">The language in which the person asked, such as sw.</param>
/// <param name="AskedAt">When the person asked.</param>
internal sealed record JoinRequest(
    string Id, ProjectKey ProjectKey, string Name, string? Phone, string? Email, string Locale, DateTimeOffset AskedAt)
{
    public static JoinRequest Of(JoinRow row, Newcomer person) =>
        new(row.Id, new(row.ProjectKey), person.Name, person.Phone, person.Email, person.Locale, row.AskedAt);

    public override string ToString() => $"request {Id}";
}
