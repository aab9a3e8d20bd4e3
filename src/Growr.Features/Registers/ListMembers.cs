using System.Buffers.Text;
using System.Globalization;
using System.Text;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Registers;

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
/// number. Or the whole ID number in a member's file.</param>
/// <param name="OrderBy">What to sort by; by default CAME.</param>
/// <param name="Descending">True to reverse the order.</param>
/// <param name="Branch">Only the people of this branch.</param>
[Named("members"), Needs(Act.ReadUsers), ForKeys(ApiRight.ReadPeople)]
internal sealed record ListMembers(
    TenantId? OrganizationId = null, UserType? Type = null, UserStatus? Status = null, ActorId? AgentId = null,
    string? Contact = null, string? Search = null, MemberOrder? OrderBy = null, bool Descending = false,
    int? Branch = null)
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
        if (call.ReadBranch(Branch) is not null || Search is not null || OrderBy is not null || Descending)
            return await SearchAsync(call, organization, type, agent, contact);
        var first = this.Size();
        // The accounts find staff and single people by themselves, but would sort and count all borrowers.
        var (found, count) = contact is null && type is null or UserType.Borrower
            ? await OldestAsync(call, organization, type, agent)
            : await call.Get<Members>().ListAsync(organization, type, Status, agent, contact, PlaceAfter(), first + 1);
        var edges = found.Take(first).Select(one => new Edge<User>(CursorOf(one.Place), one.User));
        return new(this.PageOf(edges, found.Count > first), count);
    }

    private async Task<(List<(MemberPlace Place, User User)>, int)> OldestAsync(
        Call call, TenantId organization, UserType? type, ActorId? agent)
    {
        var lists = (await call.Get<PeopleIndex>().OfAsync(organization)).Lists;
        var count = PersonRow.Count(lists, type, Status, agent, Branch);
        var rows = lists.Rows(PersonRow.Table, QueryOf(type, agent) with
        {
            After = PlaceAfter() is var (at, id) ? (Place.Of(at.ToUnixTimeMilliseconds()), id) : null,
            Limit = First + 1,
            Count = count,
        });
        var users = await call.Get<People>().UsersAsync(organization, rows.Select(row => row.Id));
        return (rows.ConvertAll(row => (new MemberPlace(users[row.Id].CreatedAt, row.Id), users[row.Id])), count);
    }

    private async Task<CountedPage<User>> SearchAsync(Call call, TenantId organization, UserType? type,
        ActorId? agent, Contact? contact)
    {
        var (people, search) = (await call.Get<PeopleIndex>().OfAsync(organization), SearchText.Of(Search));
        var listed =
            new Listed<PersonRow>(this, $"{OrderBy ?? MemberOrder.Came}", PersonRow.Table, QueryOf(type, agent));
        var owner = search is null || call.Node.FindOrganization(organization)?.FileRules is null
            ? null
            : await call.Get<IIdNumbers>().OwnerAsync(organization, TypedText.WithPlainDigits(Search!));
        var found = (search ?? SearchText.Of(contact?.Value)) is not { } sought ? null : (
            from one in people.Search(sought).UnionBy(owner is { } id ? people.WithId(id) : [], one => one.Row.Id)
            where (type is null || one.Row.Type == type) && (Status is null || one.Row.Status == Status)
                && (agent is null || one.Row.Agent == agent) && (contact is null || one.Person.Contact == contact.Value)
                && one.Row.Branch == (Branch ?? one.Row.Branch)
            select (one.Row, (PersonEntry?)one.Person)).ToList();
        var count = found?.Count ?? PersonRow.Count(people.Lists, type, Status, agent, Branch);
        var page = found is null ? listed.Read(people.Lists, count, people) : listed.Of(found);
        var users = await call.Get<People>().UsersAsync(organization, page.Edges.Select(edge => edge.Node.Id));
        return new(await this.ShownAsync(page, row => Task.FromResult(users.GetValueOrDefault(row.Id))), count);
    }

    private RowQuery QueryOf(UserType? type, ActorId? agent) =>
        new RowQuery { Order = OrderBy == MemberOrder.Name ? "name_rank" : "came_at", IsDown = Descending }
            .Where("agent", "=", agent?.Value).Where("type", "=", type).Where("status", "=", Status)
            .Where("branch", "=", (long?)Branch);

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
