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
/// <param name="confirmed">What the sender has answered.</param>
internal sealed class BorrowerSearch(IEnumerable<PersonEntry> people, string? country, Confirmations confirmed)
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
    private NameCheck? _names;

    /// <summary>For the borrowers of some rows.</summary>
    public static async Task<BorrowerSearch> OfAsync(
        Organization lender, IEnumerable<ListRow> rows, People people, PeopleIndex index, MemberImports members,
        Confirmations confirmed) => new(
        await MeantByAsync(lender, rows.Select(Mention.OfBorrower), people, index, members), lender.Country, confirmed);

    /// <summary>Reads the people whom some mentions can mean.</summary>
    /// <remarks>LIMIT: unless each name is exactly that of somebody whom a number finds, all people are read.</remarks>
    public static async Task<IEnumerable<PersonEntry>> MeantByAsync(
        Organization lender, IEnumerable<Mention> mentions, People people, PeopleIndex index, MemberImports members)
    {
        var all = mentions.Distinct().ToList();
        var indexed = await index.OfAsync(lender.Id);
        var numbered = await members.WithNumbersAsync(
            lender.Id, all.SelectMany(mention => new[] { mention.Number, mention.BareNumber }));
        List<PersonEntry> found =
        [
            .. (await people.FindAsync(lender.Id, numbered)).Values,
            .. all.SelectMany(mention => ContactsIn(mention.Phone, lender.Country))
                .SelectMany(contact => indexed.WithContact(contact.Value)),
            .. indexed.WithCards(),
        ];
        var known = found.Select(person => NameKey(person.Name)).ToHashSet();
        var names = (
            from mention in all
            let name = NameKey(mention.Name)
            let isOnlyName = MemberImports.Canonical(mention.Number).Length == 0 && mention.Phone.Length == 0
            where name.Length > 0 && (isOnlyName || !known.Contains(name))
            select name).ToHashSet();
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
        _byName ??= _members.ToLookup(person => NameKey(person.Name));
        var number = member.Value;
        if (member.DecimalsFault is { } spoilt)
            return (null, spoilt);
        if (MemberImports.Canonical(number) is { Length: > 0 } canonical)
            return WithNumber(canonical, member.BareNumber) is [var one]
                ? OtherPhone(one, number, phone, name) ?? Checked(one, "member", number, name)
                : Fault(
                    "member",
                    number,
                    $"No member has the number {TypedText.Quoted(number)}. Import the members "
                        + "first, or correct it."
                );
        if (phone.Length > 0)
            return OwnersOf(phone) is [var owner]
                ? Sharing(owner) ?? Checked(owner, "phone", phone, name)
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
    }

    /// <summary>Compares a row's name with the member whom another of its cells has found.</summary>
    public (PersonEntry? Borrower, ImportFault? Fault) Checked(
        PersonEntry found, string field, string value, string name)
    {
        _names ??= new(_members.Select(person => person.Name), confirmed);
        if (name.Length == 0 || _names.DoubtOf(found.Id, found.Name, name) is not { } doubt)
            return (found, null);
        var message = doubt.Message(value, found.Name, name);
        return (null, new(Codes.NotFound, field, value, message) { Confirmation = doubt.Confirmation });
    }

    /// <summary>Asks about a phone beside a member number, if it is another member's or no name supports the number.
    /// </summary>
    private (PersonEntry?, ImportFault?)? OtherPhone(PersonEntry found, string number, string phone, string name)
    {
        var owners = OwnersOf(phone);
        if (owners.Contains(found) || ContactsIn(phone, country) is not [var first, ..])
            return null;
        // A member with a card is often listed with a relative's phone.
        var isSupported = name.Length > 0 && (owners is [] || found.HasCard);
        if (isSupported || confirmed.Missing(found.Id.Value, first.Value) is not { } confirmation)
            return null;
        var message = $"{TypedText.Quoted(number)} belongs to {found.Name}, whose phone number is not "
            + $"{TypedText.Quoted(phone)}. Confirm that this member is meant, or correct the row.";
        return (null, new(Codes.NotFound, "phone", phone, message) { Confirmation = confirmation });
    }

    private List<PersonEntry> WithNumber(string shown, string bare)
    {
        _byNumber ??= _members.ToLookup(person => MemberImports.Canonical(person.Number ?? ""));
        return [.. _byNumber[_byNumber.Contains(shown) || bare is "" ? shown : bare]];
    }

    private List<PersonEntry> OwnersOf(string phone)
    {
        _byPhone ??= _members.ToLookup(person => person.Contact);
        return [.. ContactsIn(phone, country).SelectMany(contact => _byPhone[contact.Value])];
    }

    private static string NameKey(string name) => MemberImports.NameKey(name);

    private static List<Contact> ContactsIn(string typed, string? country) =>
        typed.Length == 0 ? [] : Contact.Card(typed) is { } card ? [card] : ListedPhones.In(typed, country);

    private static (PersonEntry?, ImportFault?) Fault(string field, string value, string message) =>
        (null, new ImportFault(Codes.NotFound, field, value, message));
}
