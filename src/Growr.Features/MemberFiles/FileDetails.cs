namespace Growr.Features.MemberFiles;

/// <summary>The details in a member's file. Each one is optional.</summary>
public sealed record FileDetails
{
    /// <summary>Number of the identity card or passport, 4 to 40 characters. `members` finds it by `search`.</summary>
    public string? IdNumber { get; init; }

    /// <summary>Date of birth.</summary>
    public DateOnly? BirthDate { get; init; }

    /// <summary>It is only counted by `reach`, and decides nothing.</summary>
    public Gender? Gender { get; init; }

    /// <summary>Where the member lives, on one line of up to 120 characters.</summary>
    public string? Address { get; init; }

    /// <summary>Name of the next of kin, with the relation if you like; up to 120 characters.</summary>
    public string? NextOfKin { get; init; }

    /// <summary>Their phone number. Growr never sends a message to it.</summary>
    public string? NextOfKinPhone { get; init; }

    /// <summary>The same as it is stored, with null for what is empty.</summary>
    /// <param name="country">Whose national phone numbers are meant.</param>
    /// <param name="today">The latest date of birth.</param>
    /// <param name="argument">Comes before the names of fields in refusals.</param>
    /// <exception cref="RefusedError">VALIDATION.</exception>
    public FileDetails Checked(string country, DateOnly today, string argument = "")
    {
        var number = Line(IdNumber is null ? null : TypedText.WithPlainDigits(IdNumber), "idNumber");
        if (number is not null && !IsIdNumber(number))
            throw RefusedError.Invalid($"{argument}idNumber",
                "Write the ID number as the document has it, with 4 to 40 letters and digits.");
        if (BirthDate > today || BirthDate?.Year < BirthYearMin)
            throw RefusedError.Invalid(
                $"{argument}birthDate", "The date of birth must be between 1900 and today. Check its year.");
        return this with
        {
            IdNumber = number,
            Address = Line(Address, "address"),
            NextOfKin = Line(NextOfKin, "nextOfKin"),
            NextOfKinPhone = string.IsNullOrWhiteSpace(NextOfKinPhone)
                ? null
                : Input.Phone(NextOfKinPhone, country, $"{argument}nextOfKinPhone").Value,
        };

        string? Line(string? typed, string field) => TypedText.OneLine(TypedText.Visible(typed ?? "")).Trim() switch
        {
            "" => null,
            { Length: <= LengthMax } line => line,
            _ => throw RefusedError.Invalid($"{argument}{field}", $"Shorten this to {LengthMax} characters."),
        };
    }

    /// <summary>These details, with their gaps filled from others.</summary>
    public FileDetails Or(FileDetails other) => new()
    {
        IdNumber = IdNumber ?? other.IdNumber,
        BirthDate = BirthDate ?? other.BirthDate,
        Gender = Gender ?? other.Gender,
        Address = Address ?? other.Address,
        NextOfKin = NextOfKin ?? other.NextOfKin,
        // A name must not get the phone number of another relative.
        NextOfKinPhone = NextOfKinPhone
            ?? (NextOfKin is null || other.NextOfKin is null || NextOfKin == other.NextOfKin
                ? other.NextOfKinPhone
                : null),
    };

    /// <summary>Those of these details that others lack.</summary>
    public FileDetails Beyond(FileDetails other) => new()
    {
        IdNumber = other.IdNumber is null ? IdNumber : null,
        BirthDate = other.BirthDate is null ? BirthDate : null,
        Gender = other.Gender is null ? Gender : null,
        Address = other.Address is null ? Address : null,
        NextOfKin = other.NextOfKin is null ? NextOfKin : null,
        NextOfKinPhone = other.NextOfKinPhone is null ? NextOfKinPhone : null,
    };

    public override string ToString() => "details of a file";

    // A plus sign shows that a spreadsheet has shortened the number, and a text without a digit is a note.
    private static bool IsIdNumber(string text) => text.Length <= 40 && text.Count(char.IsAsciiLetterOrDigit) >= 4
        && text.Any(char.IsAsciiDigit)
        && text.All(c => char.IsLetterOrDigit(c) || c is ' ' or '-' or '.' or '/' or '(' or ')');

    // The identity credential takes no longer place name.
    private const int LengthMax = 120;
    private const int BirthYearMin = 1900;
}
