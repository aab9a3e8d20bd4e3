using Growr.Features.Accounts;
using Growr.Features.Help;
using Growr.Features.Texts;

namespace Growr.Web.Ussd.Menu;

/// <summary>"Language/Help".</summary>
internal static class Helping
{
    public static Step Help(this Dialogue d) => d.Ask("help", [], choice => choice switch
    {
        "1" => d.Language(),
        "2" => d.CallMeAsync(HelpKind.Question),
        "3" => d.CallMeAsync(HelpKind.Complaint),
        "4" => d.Pin("pin", [], async pin =>
        {
            await d.AskAsync(new ProvePin(pin));
            return d.NewPin(code: null);
        }, d.MainAsync),
        "5" => d.RemindersAsync(),
        "0" => d.MainAsync(),
        _ => Step.NotUnderstood,
    });

    public static async Task<Step> CallMeAsync(this Dialogue d, HelpKind kind)
    {
        await d.DoAsync(new AskForHelp(kind));
        return d.End(kind == HelpKind.Complaint ? "help.comp" : "help.call");
    }

    private static Step Language(this Dialogue d) => d.Ask(
        "help.lang", [("langs", string.Join('\n', PhoneTexts.All.Select((one, at) => $"{at + 1} {one.OwnName}")))],
        choice => choice == "0" ? d.Help()
            : PhoneTexts.All.ElementAtOrDefault((Questions.NumberIn(choice) ?? 0) - 1) is { } texts
                ? d.SpeakAsync(texts)
            : Step.NotUnderstood);

    private static async Task<Step> SpeakAsync(this Dialogue d, PhoneTexts texts)
    {
        await d.UpdateMeAsync(new() { Locale = texts.Code });
        d.Texts = texts;
        return d.MainMenu();
    }

    private static async Task<Step> RemindersAsync(this Dialogue d, bool? wish = null)
    {
        var areOn = (await (wish is { } wanted ? d.DoAsync(new SetReminders(wanted)) : d.AskAsync(new GetMe())))
            .WantsReminders;
        return d.Ask(areOn ? "help.sms.on" : "help.sms.off", [], choice =>
            choice == (areOn ? "1" : "2") ? d.RemindersAsync(!areOn) : choice == "0" ? d.Help() : Step.NotUnderstood);
    }
}
