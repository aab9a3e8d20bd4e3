using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Texts;

namespace Growr.Web.Ussd.Menu;

/// <summary>
/// The first screens for a number with accounts in several organizations. The PIN or code finds the account, and no
/// screen lists lenders before that.
/// </summary>
internal static class AccountChoice
{
    public static async Task<Step> ChooseAccountAsync(this Dialogue d, IEnumerable<DialledAccount> accounts)
    {
        var all = await Task.WhenAll(accounts.Select(one => d.AskAsync(new GreetDialler(one.User))));
        var active = all.Where(one => one is { User.Status: UserStatus.Active, HasSecondFactor: false }).ToList();
        var usable = active.Concat(all.Where(one => one is { User.Status: UserStatus.Invited, HasCode: true }))
            .ToList();
        var first = usable.FirstOrDefault(all[0]).User;
        d.Texts = PhoneTexts.Of(first.Locale);
        if (usable.Count < 2)
            return d.HandOver(first);
        var coded = usable.Where(one => one.HasCode).ToDictionary(one => one.User.Id, one => one.User);
        return active is [] ? AskCode(Bye) : AskPin();

        Task<Step> Bye() => d.End("bye");

        Step AskCode(Func<Task<Step>> back) => d.Code("reg.otp", [], async otp =>
            d.HandOver(coded[await d.AskAsync(new MatchCode([.. coded.Keys], otp))], code: otp), back);

        Step AskPin() => d.Pin(coded.Count > 0 ? "pin.or.code" : "pin", [], async pin =>
        {
            if (pin == "1" && coded.Count > 0)
                return AskCode(() => AskPin());
            var lines = (await d.AskAsync(new MatchPin([.. active.Select(one => one.User.Id)], pin)))
                .ConvertAll(one => new Line(d.NameOf(one.User.Tenant), () => d.HandOver(one.User, one.Stamp)));
            return await (lines is [var only]
                ? only.Choose!()
                : d.ListAsync("pin.lenders", "list5", () => Task.FromResult(lines), Bye));
        }, Bye);
    }
}
