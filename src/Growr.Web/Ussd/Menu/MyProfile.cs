using Growr.Features.Accounts;
using Growr.Features.Core.Wording;
using Growr.Features.Texts;

namespace Growr.Web.Ussd.Menu;

/// <summary>"My profile": the organization's questions. Each answer is stored at once.</summary>
internal static class MyProfile
{
    private const int QuestionMax = 40;

    public static async Task<Step> ProfileAsync(this Dialogue d)
    {
        if (d.Organization.ProfileForm is not { Fields.IsEmpty: false, ConsentVersion: var version })
            return d.Empty(d.MainAsync);
        return (await d.AskAsync(new GetMe())).ConsentVersion == version ? d.Question(0) : d.Consent(async () =>
        {
            await d.UpdateMeAsync(new() { ConsentVersion = version });
            return d.Question(0);
        }, d.MainAsync);
    }

    private static Step Question(this Dialogue d, int at, string id = "prof.q")
    {
        d.Forget();
        if (d.Organization.ProfileForm is not { Fields: var fields } || at >= fields.Length)
            return d.GoOn("prof.done");
        d.Leave(at, static (again, place) => again.Question(place));
        var field = fields[at].Name;
        return d.Ask(id, [("page", $"{at + 1}/{fields.Length}"), ("q", Gsm.Plain(Words.KeyOf(field), QuestionMax))],
            typed => typed == "0" ? d.Question(at + 1)
                : typed.Length == 0 ? Step.NotUnderstood : d.AnswerAsync(at, field, typed));
    }

    private static async Task<Step> AnswerAsync(this Dialogue d, int at, string field, string typed)
    {
        try
        {
            await d.UpdateMeAsync(new() { Profile = [new(field, typed)] });
            return d.Question(at + 1);
        }
        catch (RefusedError refused) when (refused.Refusal.Code == Codes.Validation)
        {
            return d.Question(at, "prof.bad");
        }
    }
}
