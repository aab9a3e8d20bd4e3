using Growr.Features.Core.Wording;

namespace Growr.Web.Portals;

/// <summary>One thing that a refusal says, in the words of the pages, and the field of the form that it is about.
/// </summary>
internal sealed class FormFault(string? name, string text)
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
                .. refused.Checks.Select(check => words.Say(check.Words)).Prepend(words.Say(refusal.ToPhrase()))
                    .Distinct().Select(said => new FormFault(null, said)),
            ];
        return
        [
            .. PlainWords.ReasonsOf(refusal)
                .Select(reason => new FormFault(FieldOf(reason, refusal, form), words.Say(reason)))
                .DistinctBy(fault => (fault.Field, fault.Text)),
        ];
    }

    private static string? FieldOf(RefusalReason reason, Refusal refusal, SentForm? form)
    {
        if (form is null)
            return reason.Name ?? refusal.Field;
        // A reason about two fields is shown at the first.
        var path = (reason.Name ?? refusal.Field)?.Split(',')[0].Split('.') ?? [];
        var last = path.LastOrDefault();
        var named = path.Select((_, from) => string.Join('.', path[from..])).Concat(Kin(last ?? refusal.Code, form));
        return named.FirstOrDefault(form.Has) ?? FieldWith(reason.Message.Subject, form) ?? last;
    }

    /// <summary>A rule that serves several forms names no field, so the value that it refuses leads to one.</summary>
    private static string? FieldWith(PhraseValue? refused, SentForm form)
    {
        if (refused is null)
            return null;
        var text = refused.Value is Money amount ? amount.ToDecimalString() : refused.Text;
        return form.Fields.FirstOrDefault(field =>
                form.Optional(field) is { } typed && (text == typed || text == TypedText.Quoted(typed)))
            ?? (refused.Value is Money && form.Has("amount") ? "amount" : null);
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
}
