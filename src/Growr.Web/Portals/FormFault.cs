using System.Text.RegularExpressions;
using Growr.Features.Core.Wording;

namespace Growr.Web.Portals;

/// <summary>One thing that a refusal says, in the words of the pages, and the field of the form that it is about.
/// </summary>
internal sealed partial class FormFault(string? name, string text)
{
    /// <summary>The name of its field; null if it is about the whole form.</summary>
    public string? Field => name;

    public string Text => text;

    /// <summary>Set by the field that shows it; null if the page has no such field.</summary>
    public string? Label { get; set; }

    public static List<FormFault> Of(RefusedError refused, SentForm? form, Words words)
    {
        var refusal = refused.Refusal;
        if (refused.Checks.Count > 0)
            return
            [
                .. refused.Checks.Select(check => check.Words).Prepend(refusal.Message).Select(words.Say).Distinct()
                    .Select(said => new FormFault(null, said)),
            ];
        // A reason of one word is a code for programs.
        var reasons = refusal.Reasons.Where(one => PlainWords.Bare(one).Contains(' ', StringComparison.Ordinal))
            .ToList();
        if (reasons.Count == 0 || refusal.Code != Codes.Validation)
            reasons.Insert(0, refusal.Message);
        return
        [
            .. reasons.Select(one => new FormFault(form is null ? null : FieldOf(one, refusal, form), words.Say(one)))
                .DistinctBy(fault => (fault.Field, fault.Text)),
        ];
    }

    private static string? FieldOf(string reason, Refusal refusal, SentForm form)
    {
        var path = (PlainWords.NameIn(reason) ?? refusal.Field)?.Split('.') ?? [];
        var (last, text) = (path.LastOrDefault(), PlainWords.Bare(reason));
        var named = path.Select((_, from) => string.Join('.', path[from..])).Concat(Kin(last ?? refusal.Code, form));
        // Rules know no fields, but they begin with the value that they refuse.
        return named.FirstOrDefault(form.Has)
            ?? form.Fields.FirstOrDefault(one => form.Optional(one) is { } typed
                && (text.StartsWith(TypedText.Quoted(typed), StringComparison.Ordinal)
                    || text.StartsWith($"{typed} ", StringComparison.Ordinal)))
            ?? (form.Has("amount") && Amount().IsMatch(text) ? "amount" : last);
    }

    /// <summary>Fields that stand for several arguments, and codes that can be about one kind of field only.</summary>
    private static string[] Kin(string name, SentForm form) => name switch
    {
        "phone" or "email" => ["contact"],
        "pin" or "password" or Codes.PinWeak or Codes.PinInvalid => ["secret", "pin", "password"],
        Codes.OtpInvalid or Codes.OtpExpired or Codes.CodeInvalid or Codes.CodeExpired or Codes.CodeUsed =>
            ["otp", "code", "secondFactor", "setupCode"],
        // Signing in does not tell which part was wrong.
        Codes.Unauthenticated when !form.Has("email") => ["password", "secret"],
        Codes.Duplicate => ["proof", "reference"],
        "offer" or Codes.VcInvalid => ["credential"],
        "statement" or "psbt" => ["file"],
        _ => [],
    };

    [GeneratedRegex(@"^-?[\d.]+ [A-Z]{3,4} ")]
    private static partial Regex Amount();
}
