using System.Text.RegularExpressions;
using Growr.Actors.Statements;
using Growr.Features.Accounts;
using Growr.Features.MemberFiles;

namespace Growr.Features.Imports;

/// <summary>Reads the details of members' files from the rows of one list.</summary>
internal sealed partial class FileColumns(string country, DateOnly today, GenderColumn genders)
{
    // Only whole headings count, so that "Spouse ID number" and "Business address" are not taken for the member's.
    public static readonly ListForm Form = new(
        [
            new("idNumber", ListValue.Text,
                "=id number, =id no, =national id, =national id no, =national id number, =id card, =id card no, "
                + "=id card number, =identity number, =passport, =passport no, =passport number, =id passport no, "
                + "=nin, =nida, =cni, =numero cni, =numero de piece d identite, =piece d identite, =dni, =cedula, "
                + "=numero de documento, =numero de identidad, =kitambulisho, =namba ya kitambulisho, "
                + "=nambari ya kitambulisho",
                "The number of the member's identity document."),
            new("birthDate", ListValue.Birthday,
                "=date of birth, =birth date, =birthday, =dob, =born, =date de naissance, =fecha de nacimiento, "
                + "=tarehe ya kuzaliwa",
                "The member's date of birth."),
            new(GenderColumn.Name, ListValue.Text, "=gender, =sex, =genre, =sexe, =genero, =sexo, =jinsia",
                "The member's gender."),
            new("address", ListValue.Text,
                "=address, =home address, =physical address, =residential address, =residence, =adresse, =domicile, "
                + "=adresse du domicile, =direccion, =domicilio, =anwani, =anwani ya nyumbani, =makazi",
                "The member's address."),
            new("nextOfKin", ListValue.Text,
                "=next of kin, =next of kin name, =name of next of kin, =kin, =kin name, =proche, =proche parent, "
                + "=familiar cercano, =ndugu wa karibu",
                "The member's next of kin."),
            new("nextOfKinPhone", ListValue.Text,
                "=phone of next of kin, =next of kin phone, =next of kin phone no, =next of kin phone number, "
                + "=next of kin contact, =next of kin mobile, =kin phone, =telephone du proche parent, "
                + "=telefono del familiar cercano, =simu ya ndugu wa karibu",
                "The phone number of the member's next of kin."),
            .. MemberList.Form.Columns,
        ],
        MemberList.Form.Needed, MemberList.Form.Example, MemberList.Form.RowsMax)
    {
        Review = MemberList.Form.Review,
        Numbers = MemberList.Form.Numbers,
    };

    private readonly Dictionary<string, int> _lines = [];

    /// <returns>The details, or why the row is not taken; neither for a row without any.</returns>
    /// <exception cref="StatementException">A date can mean two days.</exception>
    public (FileDetails? Details, ImportFault? Fault) Read(ListRow row)
    {
        DateOnly? born = null;
        if (Given("birthDate") is { } day)
        {
            if (!row.TryBirthday("birthDate", out var read))
                return (null, ImportFault.Invalid("birthDate", day,
                    $"{TypedText.Quoted(day)} is not a date. Write it like 2021-05-20, or leave it out."));
            born = read;
        }
        var details = new FileDetails
        {
            IdNumber = Given("idNumber") is { } typed && !IsNote(typed) ? MemberList.Plain(typed) : null,
            BirthDate = born,
            Gender = genders.Read(row),
            Address = Given("address"),
            NextOfKin = Given("nextOfKin"),
            NextOfKinPhone = Given("nextOfKinPhone") is { } phone ? KinPhoneOf(row) ?? MemberList.Plain(phone) : null,
        };
        try
        {
            details = details.Checked(country, today);
        }
        catch (RefusedError wrong)
        {
            return (null, ImportFault.Invalid(wrong.Refusal.Field!, row[wrong.Refusal.Field!], wrong.Refusal.Message));
        }
        if (details.IdNumber is { } number && MemberImports.Canonical(number) is var key
            && !_lines.TryAdd(key, row.Line))
            return (null, new(Codes.Duplicate, "idNumber", number,
                $"Line {_lines[key]} has the same ID number. Compare both with their documents."));
        return (details == new FileDetails() ? null : details, null);

        string? Given(string column) => MemberList.Given(row, column);
    }

    /// <summary>What is left out of a row's details.</summary>
    public IEnumerable<string?> WarningsOf(ListRow row) =>
    [
        MemberList.Given(row, "idNumber") is { } typed && IsNote(typed)
            ? $"{TypedText.Quoted(typed)} is not an ID number, so it is left out."
            : null,
        genders.WarningOf(row),
        ListedPhones.WarningOf(row["nextOfKinPhone"], KinPhoneOf(row), country),
    ];

    private string? KinPhoneOf(ListRow row) => ListedPhones.In(row["nextOfKinPhone"], country).FirstOrDefault()?.Value;

    private static bool IsNote(string typed) =>
        !typed.Any(c => char.GetNumericValue(c) > 0) || Word().IsMatch(typed);

    // The letters of an ID number are capitals, or are joined to its digits.
    [GeneratedRegex(@"(?<!\S)\p{L}\p{Ll}{3,}(?!\S)")]
    private static partial Regex Word();
}
