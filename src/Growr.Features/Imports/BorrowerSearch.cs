using Growr.Actors.Statements;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Registers;

namespace Growr.Features.Imports;

/// <summary>
/// Finds the member whom a row names by number, phone or name. All that the row has must fit one person: a loan never
/// goes to somebody who is only likely.
/// </summary>
/// <param name="people">At least all whom a row can mean.</param>
/// <param name="country">Whose national phone numbers are meant.</param>
internal sealed class BorrowerSearch(IEnumerable<PersonEntry> people, string? country)
{
    private readonly List<PersonEntry> _members =
    [
        .. people.Where(person =>
            person.Type == UserType.Borrower && person.Status is not (UserStatus.Erased or UserStatus.Left)
        ),
    ];
    private ILookup<string, PersonEntry>? _byNumber;
    private ILookup<string, PersonEntry>? _byPhone;
    private ILookup<string, PersonEntry>? _byName;

    /// <summary>For the borrowers of some rows.</summary>
    public static async Task<BorrowerSearch> OfAsync(
        Organization lender, IEnumerable<ListRow> rows, People people, PeopleIndex index, MemberImports members) =>
        new(await MeantByAsync(lender, rows.Select(Mention.OfBorrower), people, index, members), lender.Country);

    /// <summary>Reads the people whom some mentions can mean.</summary>
    /// <remarks>LIMIT: if one has only a name, all people of the organization are looked at.</remarks>
    public static async Task<IEnumerable<PersonEntry>> MeantByAsync(
        Organization lender, IEnumerable<Mention> mentions, People people, PeopleIndex index, MemberImports members)
    {
        var (numbers, names, found) = (new List<string>(), new HashSet<string>(), new List<PersonEntry>());
        var indexed = await index.OfAsync(lender.Id);
        foreach (var mention in mentions.Distinct())
            if (MemberImports.Canonical(mention.Number).Length > 0)
                numbers.Add(mention.Number);
            else if (ContactOf(mention.Phone, lender.Country) is { } phone)
                found.AddRange(indexed.WithContact(phone.Value));
            else if (mention.Name.Length > 0)
                names.Add(NameKey(mention.Name));
        found.AddRange((await people.FindAsync(lender.Id, await members.WithNumbersAsync(lender.Id, numbers))).Values);
        found.AddRange(indexed.WithCards());
        if (names.Count > 0)
            found.AddRange(
                await people.AllAsync(lender.Id).Where(person => names.Contains(NameKey(person.Name))).ToListAsync());
        return found.DistinctBy(person => person.Id);
    }

    public (PersonEntry? Borrower, ImportFault? Fault) Find(ListRow row) =>
        Find(Cell.Of(row, "member"), row["phone"], MemberList.NameOf(row));

    /// <summary>The same for any person of a row. Empty values are left aside.</summary>
    public (PersonEntry? Borrower, ImportFault? Fault) Find(Cell member, string phone, string name)
    {
        _byNumber ??= _members.ToLookup(person => MemberImports.Canonical(person.Number ?? ""));
        _byPhone ??= _members.ToLookup(person => person.Contact);
        _byName ??= _members.ToLookup(person => NameKey(person.Name));
        var number = member.Value;
        if (member.DecimalsFault is { } spoilt)
            return (null, spoilt);
        if (MemberImports.Canonical(number) is { Length: > 0 } canonical)
            return _byNumber[canonical].ToList() is [var one]
                ? Checked(one, "member", number)
                : Fault(
                    "member",
                    number,
                    $"No member has the number {TypedText.Quoted(number)}. Import the members "
                        + "first, or correct it."
                );
        if (phone.Length > 0)
            return ContactOf(phone, country) is { } contact && _byPhone[contact.Value].ToList() is [var owner]
                ? Sharing(owner) ?? Checked(owner, "phone", phone)
                : Fault(
                    "phone",
                    phone,
                    $"No member has the phone number {TypedText.Quoted(phone)}. Import the "
                        + $"members first, or write it like {TypedPhone.Example(country)}."
                );
        if (name.Length == 0)
            return Fault(
                "member",
                "",
                "The row does not say whose loan it is. Give the member " + "number or the phone number."
            );
        return _byName[NameKey(name)].ToList() switch
        {
            [var only] => (only, null),
            [] => Fault(
                "name",
                name,
                $"No member is called {TypedText.Quoted(name)}. Give the member number or the " + "phone number."
            ),
            var several => Fault(
                "name",
                name,
                $"{several.Count} members are called {TypedText.Quoted(name)}. Give "
                    + "the member number or the phone number."
            ),
        };

        // A list may give the number of a relative, whose name is similar, for a member without a phone.
        (PersonEntry?, ImportFault?)? Sharing(PersonEntry owner) =>
            NameKey(owner.Name) != NameKey(name) && _byName[NameKey(name)].Any(one => one.HasCard)
                ? Fault("phone", phone,
                    $"{TypedText.Quoted(phone)} belongs to {owner.Name}, and {TypedText.Quoted(name)} "
                    + $"has no phone. Give the member number or the card number.")
                : null;

        (PersonEntry?, ImportFault?) Checked(PersonEntry found, string field, string value) =>
            name.Length == 0 || MemberImports.IsSameName(found.Name, name)
                ? (found, null)
                : Fault(
                    field,
                    value,
                    $"{TypedText.Quoted(value)} belongs to {found.Name}, and the row names "
                        + $"{TypedText.Quoted(name)}. Correct the one that is wrong."
                );
    }

    private static string NameKey(string name) => MemberImports.NameKey(name);

    private static Contact? ContactOf(string typed, string? country) =>
        Contact.Card(typed) ?? Contact.Phone(typed, country);

    private static (PersonEntry?, ImportFault?) Fault(string field, string value, string message) =>
        (null, new ImportFault(Codes.NotFound, field, value, message));
}
