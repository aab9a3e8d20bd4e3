using System.Buffers.Text;
using System.Globalization;
using System.Text;
using Growr.Actors.Tenancy;
using Growr.Features.Registers;

namespace Growr.Features.Accounts;

/// <summary>
/// The people of an organization, oldest first. Agents see the borrowers they visit. Operators see its admins, or all
/// operators if they name no organization; they find an investor by `type` and `contact`.
/// </summary>
/// <param name="OrganizationId">The organization; by default your own.</param>
/// <param name="Type">Kind of account.</param>
/// <param name="Status">Whether the person has registered, and whether the account can be used.</param>
/// <param name="AgentId">Only borrowers whom this agent visits.</param>
/// <param name="Contact">Only the person with this phone number or e-mail address.</param>
/// <param name="Search">Words that must all fit: beginnings of names, digits of the phone number, or the member
/// number.</param>
/// <param name="OrderBy">What to sort by; by default CAME.</param>
/// <param name="Descending">True to reverse the order.</param>
[Named("members"), Needs(Act.ReadUsers), ForKeys(ApiRight.ReadPeople)]
internal sealed record ListMembers(
    TenantId? OrganizationId = null, UserType? Type = null, UserStatus? Status = null, ActorId? AgentId = null,
    string? Contact = null, string? Search = null, MemberOrder? OrderBy = null, bool Descending = false)
    : ListQuery<CountedPage<User>>
{
    protected override async Task<CountedPage<User>> RunAsync(Call call)
    {
        call.Needs(Scope.AdminsOfAnyOrganization, Scope.UsersOfOwnOrganization, Scope.AssignedBorrowers);
        var organization = OrganizationId ?? call.Tenant;
        var isHelping = call.IsHelping(organization);
        var only = isHelping ? null : OnlyType(call.Scope, organization);
        var (type, agent) = (Type ?? only, call.Scope == Scope.AssignedBorrowers ? call.User : AgentId);
        // Of another organization nobody is listed, as of one that is not there.
        if ((!call.Node.Has(organization) && only != UserType.NodeOperator)
            || (!isHelping && type is { } kind && !MembershipRules.MayRead(call.Scope, call.Tenant, kind, organization))
            || (organization != call.Tenant && call.Scope != Scope.AdminsOfAnyOrganization)
            || (AgentId ?? agent) != agent)
            return new(this.EmptyPage<User>(), 0);
        if (organization == MembershipRules.Node && Type == UserType.Investor && Contact is null)
            throw RefusedError.Invalid(
                "contact", "Investors are not listed. Name the one you look for, such as amina@example.com.");
        var contact = await ContactAsync(call, organization);
        if (Search is not null || OrderBy is not null || Descending)
            return await SearchAsync(call, organization, type, agent, contact);
        var first = this.Size();
        var (found, count) = await call.Get<Members>().ListAsync(
            organization, type, Status, agent, contact, PlaceAfter(), first + 1);
        var edges = found.Take(first).Select(one => new Edge<User>(CursorOf(one.Place), one.User));
        return new(this.PageOf(edges, found.Count > first), count);
    }

    /// <summary>The tables have names and contacts encrypted, so they can neither search nor sort by them.</summary>
    private async Task<CountedPage<User>> SearchAsync(Call call, TenantId organization, UserType? type,
        ActorId? agent, Contact? contact)
    {
        var (search, order) = (SearchText.Of(Search), OrderBy ?? MemberOrder.Came);
        var found = (
            from one in (await call.Get<OfficeRegisters>().Of(organization).PeopleAsync()).Values
            where (type is null || one.Type == type) && (Status is null || one.Status == Status)
                && (agent is null || one.AgentId == agent) && (contact is null || one.Contact == contact.Value)
                && search?.Fits(one, [], one.Number) != false
            let place = order == MemberOrder.Name ? one.Sought : Place.Of(one.Place.CreatedAt.ToUnixTimeMilliseconds())
            select new Listed<PersonEntry>(place, one.Id.Value, one)
        ).ToList();
        var page = await Listed<PersonEntry>.PageAsync(
            this, $"{order}", Descending, found, one => call.Get<UserAccounts>().FindAsync(one.Id));
        return new(page, found.Count);
    }

    private async Task<Contact?> ContactAsync(Call call, TenantId organization)
    {
        if (Contact is null)
            return null;
        if (Contact.Contains('@', StringComparison.Ordinal))
            return Input.Email(Contact);
        var country = call.Node.CountryOf(organization);
        return await call.Get<UserAccounts>().KnownAsync(Contact, country) ?? Input.Phone(Contact, country);
    }

    private static UserType? OnlyType(Scope scope, TenantId organization) => scope switch
    {
        Scope.AdminsOfAnyOrganization when organization == MembershipRules.Node => UserType.NodeOperator,
        Scope.AdminsOfAnyOrganization => UserType.OriginatorAdmin,
        Scope.AssignedBorrowers => UserType.Borrower,
        _ => null,
    };

    private static string CursorOf(MemberPlace place) =>
        Base64Url.EncodeToString(Encoding.UTF8.GetBytes($"{place.CreatedAt.ToUnixTimeMilliseconds()}/{place.Id}"));

    private MemberPlace? PlaceAfter() =>
        After is null ? null
        : After.Length <= CursorLengthMax && Base64Url.IsValid(After)
            && Encoding.UTF8.GetString(Base64Url.DecodeFromChars(After)).Split('/') is [var at, var id]
            && Ids.IsValid(id)
            && long.TryParse(at, NumberStyles.None, CultureInfo.InvariantCulture, out var milliseconds)
            && milliseconds <= DateTimeOffset.MaxValue.ToUnixTimeMilliseconds()
            ? new MemberPlace(DateTimeOffset.FromUnixTimeMilliseconds(milliseconds), id)
            : throw Paging.NoCursor;

    // 20 digits and an ID of 64 characters.
    private const int CursorLengthMax = 128;
}
