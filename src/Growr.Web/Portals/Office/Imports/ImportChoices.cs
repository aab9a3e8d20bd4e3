using System.Collections.Immutable;
using Growr.Actors.Statements;
using Growr.Features.Core.Wording;
using Growr.Features.Imports;

namespace Growr.Web.Portals.Office;

/// <summary>
/// What was chosen and answered about a file. Each step of an upload hands it to the next in hidden fields, so the
/// button below a preview imports what that preview has shown.
/// </summary>
/// <param name="Kept">The ID of the file in <see cref="KeptFiles"/>.</param>
/// <param name="Project">Null unless it is a list of loans.</param>
/// <param name="On">The day of the balances; null as above.</param>
/// <param name="Answers">By the hint of each <see cref="FileAnswer"/>.</param>
internal sealed record ImportChoices(
    string Kept, ProjectKey? Project, DateOnly? On, ImmutableDictionary<string, string> Answers)
{
    public static ImportChoices Of(SentForm form, bool isOfLoans) => new(
        form["kept"],
        isOfLoans ? new ProjectKey(form.Id("projectKey")) : null,
        isOfLoans ? form.Day("on") : null,
        ImmutableDictionary<string, string>.Empty.SetItems(
            from name in form.Fields.Where(name => name.Split('-')[0] == "answer").Prepend("answers")
            from answer in form[name].Split('|')
            let parts = answer.Split('=')
            where parts.Length == 2
            select KeyValuePair.Create(parts[0], parts[1])).SetItems(
            from name in form.Fields
            where name.Split('-') is ["meaning", _] && form[name] is not ""
            from hint in form[$"column-{name.Split('-')[1]}"].Split(',')
            select KeyValuePair.Create(hint, form[name] is LeftOut ? "" : form[name])));

    /// <summary>The same with the file that came with the form.</summary>
    public async Task<ImportChoices> KeepAsync(Call call, SentForm form, CancellationToken stop)
    {
        await using var sent = form.OpenFile();
        return this with { Kept = await call.Get<KeptFiles>().KeepAsync(call.Tenant, call.User, sent, stop) };
    }

    public Stream Open(Call call, Words words) => call.Get<KeptFiles>().Open(call.User, Kept) ?? throw new RefusedError(
        Codes.NotFound, words["This file is no longer here. Choose it again; nothing is imported twice."]);

    public IEnumerable<(string Name, string Value)> Fields =>
    [
        ("kept", Kept), ("projectKey", $"{Project}"), ("on", $"{On:O}"),
        ("answers", string.Join('|', Answers.Select(one => $"{one.Key}={one.Value}"))),
    ];

    /// <summary>The answers that are about columns.</summary>
    public ImmutableDictionary<string, string> Renamed =>
        Answers.RemoveRange(Answers.Keys.Where(hint => !SentColumn.IsHint(hint)));

    public ImportForm Preview => new()
    {
        IsDryRun = true,
        IsAllOrNothing = false,
        Invites = false,
        WithoutPhone = Answers.GetValueOrDefault("withoutPhone") == "yes",
        Locale = Features.Accounts.NewMember.LocaleDefault,
        DateOrder = Answered<DateOrder>("dateOrder"),
        DecimalSeparator = Answered<DecimalSeparator>("decimalSeparator"),
        Renamed = Renamed,
        Confirmed = new(Answers.Where(one => one.Value == Confirmed).Select(one => one.Key)),
        Hidden = HiddenAnswers.Of(Answered<HiddenAnswer>),
        CanAnswer = true,
        ProjectKey = Project,
        On = On,
    };

    private T? Answered<T>(string hint) where T : struct, Enum =>
        Enum.GetValues<T>().Cast<T?>().FirstOrDefault(one => $"{one}" == Answers.GetValueOrDefault(hint));

    /// <summary>The answer to a doubt about rows, beside its key.</summary>
    public const string Confirmed = "confirmed";

    /// <summary>The value of a column's field that leaves it out. An empty one changes nothing.</summary>
    public const string LeftOut = "-";
}
