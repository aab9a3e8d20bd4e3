namespace Growr.Features.Core.Wording;

/// <summary>
/// What each action of the audit log is in words, from the files under <c>Audit/</c>. The words follow a person's name.
/// They are in the present tense, which also fits an attempt that was refused.
/// </summary>
internal static class AuditWords
{
    public static readonly Catalog Catalog = new(typeof(AuditWords).Assembly, "audit/");

    public static IEnumerable<string> Actions => Catalog.Languages[0].Texts.Keys;

    /// <summary>An action of another release is named by the words of its name.</summary>
    public static string Deed(this Words words, string action) =>
        Catalog.In(words.Language.Code).Find(action) ?? Words.KeyOf(action);
}
