using System.Text.RegularExpressions;
using Growr.Actors.Statements;
using Growr.Features.Accounts;
using Growr.Features.Registers;

namespace Growr.Features.Imports;

/// <summary>Reads the rows of a list of members.</summary>
/// <param name="country">Whose national phone numbers are meant.</param>
/// <param name="byContact">The members who are here.</param>
/// <param name="remarks">Asks about a row that may be no member's.</param>
internal sealed partial class MemberList(string? country, ILookup<string, PersonEntry> byContact, RowRemarks remarks)
{
    public static readonly ListForm Form = new(
        [
            new("status", ListValue.Text,
                "=status, =member status, =membership status, =client status, =statut, =estado, =situacao, =hali",
                "The status. Members who have left are not imported."),
            new("group", ListValue.Text,
                "=group, =group name, =groupe, =nom du groupe, =grupo, =nombre del grupo, =kikundi, =jina la kikundi",
                "The group that the member meets with."),
            new(null, ListValue.Text, Others),
            new(
                "firstName",
                ListValue.Text,
                "first name, given name, forename, other name, prenom, vorname, nombre "
                    + "de pila, primeiro nome, jina la kwanza",
                "The first name."
            ),
            new(
                "middleName",
                ListValue.Text,
                "middle name, second name, deuxieme prenom, segundo nombre, jina la " + "kati",
                "The middle name."
            ),
            new(
                "lastName",
                ListValue.Text,
                "last name, surname, family name, nom de famille, apellido, sobrenome, "
                    + "nachname, familienname, jina la ukoo, jina la mwisho",
                "The family name."
            ),
            new("number", ListValue.Text, MemberNumbers, "The member number."),
            new(
                "since",
                ListValue.PastDay,
                "member since, joined, join date, joining, date of joining, registration "
                    + "date, registered, date registered, registration, membership date, admission, admitted, "
                    + "enrolment, "
                    + "enrollment, adhesion, membre depuis, inscription, ingreso, alta, socio desde, inscripcion, "
                    + "adesao, tarehe ya kujiunga, alijiunga, beitritt, mitglied seit, mwanachama tangu, =since, =date",
                "The day on which the member joined."
            ),
            new(
                "email",
                ListValue.Text,
                "email, e mail, mail, courriel, correo, barua pepe",
                "The member's e-mail address."
            ),
            new(
                "phone",
                ListValue.Text,
                "phone, mobile, telephone, tel, cell, cellphone, msisdn, whatsapp, gsm, "
                    + "contact, simu, portable, telefono, celular, movil, telefone, telemovel, telefon, handy, m pesa, "
                    + "mpesa, rununu, telefonnummer, handynummer",
                "The member's phone number."
            ),
            new(
                "name",
                ListValue.Text,
                "name, full name, member name, =member, =client, =borrower, =customer, nom, "
                    + "nom complet, nombre, nome, jina, majina, jina kamili, =mwanachama, =membre, =socio, =mitglied",
                "The member's name."
            ),
        ],
        [
            ["name", "firstName", "lastName"],
            ["phone"],
        ],
        "Name, Phone, Member number, Member since",
        RowsMax: 50_000
    )
    {
        Review = PersonHeadings.Review,
        Numbers = ["number"],
    };

    /// <returns>The member, or why the row is not taken.</returns>
    /// <exception cref="StatementException">A date can mean two days.</exception>
    public (ImportedMember? Member, ImportFault? Fault) Read(ListRow row)
    {
        if (row.Problem is { } problem)
            return (null, ImportFault.Invalid("row", row.Text, problem));
        if (IsGone(row["status"]))
            return Fault("status", row["status"],
                $"The status {TypedText.Quoted(row["status"])} says that this person is not a member. Empty the cell "
                + $"to import them anyway, for example because they still owe a loan.");
        if (remarks.QuestionAbout(remarks.In(row).Where(cell => IsGone(cell.Value))) is { } doubt)
            return (null, doubt);
        if (NameOf(row) is not { Length: > 0 and <= NameLengthMax } name)
            return Fault(
                "name",
                NameOf(row),
                $"A member has a name of 1 to {NameLengthMax} characters, such as " + "Amina Otieno."
            );
        if (Given(row, "phone") is { } typed && PhoneFault(typed) is { } wrong)
            return (null, wrong);
        var phone = PhoneOf(row["phone"], name);
        var (number, email) = (Given(row, "number"), Given(row, "email"));
        if (Cell.Of(row, "number").DecimalsFault is { } spoilt)
            return (null, spoilt);
        if (number?.Length > NumberLengthMax)
            return Fault(
                "number",
                number,
                $"A member number has at most {NumberLengthMax} characters, such as " + "M-0012."
            );
        if (email is not null && Contact.Email(email) is null)
            return Fault(
                "email",
                email,
                $"{TypedText.Quoted(email)} is not an e-mail address. Write it like "
                    + "amina@example.com, or leave it out."
            );
        DateOnly? since = null;
        if (Given(row, "since") is { } day)
        {
            if (!row.TryDay("since", out var read))
                return Fault(
                    "since",
                    day,
                    $"{TypedText.Quoted(day)} is not a date. Write it like 2021-05-20, or " + "leave it out."
                );
            since = read;
        }
        var forms = phone is null
            ? []
            : TypedPhone.StoredForms(phone.Value, phone.Value).Select(Contact.Stored).ToList();
        return (new ImportedMember(name, phone, forms, new Membership(number, since, email)), null);
    }

    public static string NameOf(ListRow row)
    {
        var whole = row["name"];
        // "Nom" beside "Prénom" is the family name.
        string[] parts =
            row["lastName"].Length > 0 && whole.Length > 0
                ? [whole]
                : [row["firstName"], row["middleName"], row["lastName"], whole];
        return Spaces().Replace(TypedText.OneLine(TypedText.Composed(TypedText.Visible(string.Join(' ', parts)))), " ");
    }

    public ImportFault NoPhone(ListRow row) => ImportFault.Invalid(
        "phone", row["phone"], $"The phone number is missing. A member signs in by it: write it like {Example}.");

    private static bool IsGone(string cell) => Gone().IsMatch(TypedText.WithoutAccents(cell));

    /// <summary>Of several numbers, one that is here counts, so that nobody gets a second account.</summary>
    private Contact? PhoneOf(string cell, string name)
    {
        var phones = ListedPhones.In(cell, country).FindAll(phone => TypedPhone.IsMobile(phone.Value));
        return phones.Find(phone => byContact[phone.Value].Any(owner => NameCheck.Fit(owner.Name, name)))
            ?? phones.Find(phone => byContact.Contains(phone.Value))
            ?? phones.FirstOrDefault();
    }

    private ImportFault? PhoneFault(string typed)
    {
        if (Shortened().IsMatch(typed))
            return ImportFault.Invalid(
                "phone",
                typed,
                $"A spreadsheet has shortened {TypedText.Quoted(typed)}. "
                    + $"Format the column as text, and write the number like {Example}."
            );
        var phones = ListedPhones.In(typed, country);
        if (phones is [])
            return ImportFault.Invalid(
                "phone", typed, $"{TypedText.Quoted(typed)} is not a phone number. Write it like {Example}.");
        return phones.Exists(phone => TypedPhone.IsMobile(phone.Value))
            ? null
            : ImportFault.Invalid("phone", typed, TypedPhone.NotMobile(typed, country));
    }

    private string Example => TypedPhone.Example(country);

    /// <summary>Programs that take a phone number for an amount print it with decimals.</summary>
    public static string Plain(string typed) => Decimals().Replace(typed, "");

    /// <summary>Null where a row says that there is nothing.</summary>
    public static string? Given(ListRow row, string column) => IsGiven(row[column]) ? row[column] : null;

    /// <summary>False for an empty cell, and for words such as "none" or "not provided".</summary>
    public static bool IsGiven(string cell) => !Nothing().IsMatch(TypedText.WithoutAccents(TypedText.Visible(cell)));

    private static (ImportedMember?, ImportFault?) Fault(string field, string value, string message) =>
        (null, ImportFault.Invalid(field, value, message));

    private const int NameLengthMax = 120;
    private const int NumberLengthMax = 40;

    internal const string MemberNumbers =
        "member no, member number, member id, member code, membership no, membership number, membership id, account "
        + "no, "
        + "account number, client no, client id, customer no, customer id, registration no, registration number, "
        + "=member ref, =id, =code, numero de membre, n membre, matricule, numero de socio, n socio, codigo, "
        + "mitgliedsnummer, namba ya mwanachama, namba ya uanachama, nambari ya mwanachama, "
        + "nambari ya uanachama, numero do socio, numero de membro, borrower no, borrower number, "
        + "unique number";

    // Of somebody else, or nothing that is kept of a member here.
    private const string Others =
        "next of kin, kin, nominee, guarantor, spouse, emergency, beneficiary, referee, father, mother, husband, wife, "
        + "parent, contact person, chairman, chairperson, secretary, treasurer, officer, agent, witness, conjoint, "
        + "garant, avaliste, conyuge, garante, fiador, mdhamini, mrithi, group, village, branch, birth, dob, age, "
        + "gender, sex, "
        + "national id, id no, id number, id card, identity, passport, nin, nida, address, occupation, status, "
        + "signature, "
        + "share, saving, balance, loan, deposit, =no, =nr, =s no, =sno, =s n, =sn, =serial, =serial no, =row, =n, =na";

    [GeneratedRegex(
        @"\b(?:left|exited|withdrawn|resigned|expelled|closed|rejected|declined|deceased|dead|decedee?|radiee?"
            + @"|fallecid[oa]|retirad[oa]|falecid[oa]|verstorben|ausgetreten|amefariki|amejitoa)\b",
        RegexOptions.IgnoreCase)]
    private static partial Regex Gone();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();

    [GeneratedRegex(@"^\d([.,]\d+)?[eE]\+?\d+$")]
    private static partial Regex Shortened();

    [GeneratedRegex(@"(?<=^\+?\d{7,})[.,]0+$")]
    private static partial Regex Decimals();

    [GeneratedRegex(
        @"^\W*$|^0$|^(n[/.]?a|no|none|nil|null|unknown|pending|missing|tb[acd]|aucune?|neant|inconnue?|en attente"
            + @"|not\s(provided|given|known|available|applicable|yet)|non\s(fourni|renseigne)e?|ningun[oa]"
            + @"|desconocid[oa]|pendiente|no\s(tiene|aplica)|sin datos|nenhuma?|desconhecid[oa]|pendente|keine?"
            + @"|unbekannt|hakuna|haijulikani)\.?$",
        RegexOptions.IgnoreCase)]
    private static partial Regex Nothing();
}
