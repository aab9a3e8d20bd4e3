using Growr.Actors.Tenancy;
using Growr.Features.Documents;

namespace Growr.Features.Loans;

/// <summary>The agreement of an invented loan, to read before you add a language to `agreementLanguages`.</summary>
/// <param name="Language">en, or one of the model-made translations: fr, sw or es.</param>
[Named("sampleAgreement"), Needs(Act.ManageOrganization), Costly]
internal sealed record GetSampleAgreement(string Language) : Query<DocumentView>
{
    protected override async Task<DocumentView> RunAsync(Call call)
    {
        var today = await call.TodayAsync();
        var language = new AgreementLanguage(Language == "en" ? null : Checked(Language, "language"));
        return DocumentView.Of(PlainLoanAgreement.Sample(call.Organization, language, today));
    }

    /// <exception cref="RefusedError">VALIDATION: there are no agreements in this language.</exception>
    internal static string Checked(string code, string field) => AgreementLanguage.Catalog.In(code).Code == code ? code
        : throw RefusedError.Invalid(field, $"There is no agreement in the language {TypedText.Quoted(code)}. "
            + $"Choose from {string.Join(", ", AgreementLanguage.Translations)}.");
}
