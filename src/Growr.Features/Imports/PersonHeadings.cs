using Growr.Actors.Statements;

namespace Growr.Features.Imports;

/// <summary>Tells a member's own name, number and phone from those of an office, an employer or a relative.</summary>
internal static class PersonHeadings
{
    /// <inheritdoc cref="ListForm.Review"/>
    public static ListHeading[] Review(ListHeading[] found, Currency currency)
    {
        var own = Array.ConvertAll(found, one =>
            Personal.Contains(one.Contains) && IsForeign(one.Heading, currency) ? Unused(one) : one);
        var names = Array.FindAll(own, one => one.Contains == "name");
        var isNamed = names.Any(IsPlain) || (Has("firstName") && Has("lastName"));
        return Array.ConvertAll(own, one =>
            one.Contains != "name" || IsPlain(one) ? one
            : isNamed ? Unused(one)
            : one == names[0] ? one
            : Unused(one).RivalOf("name"));

        bool IsPlain(ListHeading one) => Words.In(one.Heading, currency).All(word => word == Word.Own);

        bool Has(string column) => own.Any(one => one.Contains == column);

        static ListHeading Unused(ListHeading one) => ListHeading.Unused(one.Heading);
    }

    /// <summary>Whether a heading is about somebody or something other than the member and the loan.</summary>
    public static bool IsForeign(string heading, Currency currency) =>
        Words.In(heading, currency).Contains(Word.Foreign);

    private enum Word { Unknown, Own, Foreign }

    private static readonly string?[] Personal =
        ["name", "firstName", "middleName", "lastName", "phone", "email", "member", "number"];

    private static readonly Vocabulary<Word> Words = new(
        [
            (Word.Own,
                "name, full, fullname, member, client, borrower, customer, applicant, client group, group member, of, "
                + "the, s, nom, complet, du, de, membre, nombre, completo, del, socio, cliente, nome, do, jina, "
                + "majina, kamili, la, ya, mwanachama, mitglied"),
            (Word.Unknown, "mail address, email address, group loan, business loan, staff loan"),
            (Word.Foreign,
                "office, branch, business, company, employer, bank, school, fund, staff, officer, agent, group, "
                + "centre, center, village, kin, nominee, guarantor, spouse, father, mother, husband, wife, referee, "
                + "witness, occupation, address, residence, house, housing, salary, income, meeting, purpose, agence, "
                + "entreprise, employeur, banque, conjoint, garant, oficina, sucursal, empresa, negocio, empleador, "
                + "banco, conyuge, fiador, agencia, empregador, filiale, firma, arbeitgeber, ofisi, tawi, biashara, "
                + "mwajiri, benki, kikundi, mdhamini"),
        ],
        Word.Unknown,
        Word.Unknown);
}
