using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>A cooperative that is brought into the states in which forms appear, and the walk that looks at them.
/// </summary>
internal sealed class Scene(FormWalk walk, PortalNode node, Lender lender)
{
    private readonly Dictionary<(ActorId, DateOnly), PageClient> _browsers = [];
    private int _people;

    public FormWalk Walk => walk;

    public PortalNode Node => node;

    public Lender Lender => lender;

    /// <summary>The admin who looks. The lender's own admins have no accounts, and are the other person.</summary>
    public Caller Admin { get; private set; } = null!;

    public DateOnly Today => node.Clock.Today;

    public async Task<Scene> OpenAsync()
    {
        Admin = await JoinAsync(UserType.OriginatorAdmin, lender.Operator);
        return this;
    }

    /// <summary>Signed in anew on each day.</summary>
    public async Task<PageClient> BrowserAsync(Caller? person = null)
    {
        var key = ((person ?? Admin).User, Today);
        if (_browsers.TryGetValue(key, out var known))
            return known;
        return _browsers[key] = await PageClient.OfAsync(node.Api, key.User);
    }

    public async Task SeeAsync(string place, Caller? person = null) =>
        await walk.AtAsync(await BrowserAsync(person), place);

    /// <summary>Looks at a page, sends one of its forms, and looks at what follows.</summary>
    /// <param name="person">Who does it.</param>
    /// <param name="place">The page.</param>
    /// <param name="kind">Of the form.</param>
    /// <param name="fields">As "name=value". The others stay as the page shows them.</param>
    /// <returns>Where it has led.</returns>
    public async Task<string> SendAsync(Caller person, string place, string kind, params string[] fields)
    {
        var browser = await BrowserAsync(person);
        await walk.AtAsync(browser, place);
        var form = ShownForm.In((await browser.GetAsync(place)).Html).FirstOrDefault(one => one.Kind == kind);
        Assert.True(form is not null, $"{place} has no form {kind}.");
        var typed = fields.Select(one => one.Split('=', 2)).ToDictionary(one => one[0], one => one[1]);
        var sent = await browser.SendAsync(form.Action ?? place, form.Filled(one => typed.GetValueOrDefault(one.Name)));
        Assert.True(sent.Status < 400, $"{place}, form {kind}: {FormWalk.ProblemIn(sent)}");
        await walk.AtAsync(browser, place, sent);
        return sent.Location ?? place;
    }

    /// <summary>A running loan, paid out with a reference as people know it.</summary>
    public async Task<LoanKey> LendAsync(Member member)
    {
        var payout = await lender.WaitingPayoutAsync(member);
        await lender.DoAsync(new ConfirmDisbursement(payout.Key, Proof: $"QK{member.Phone[^6..]}"), lender.SecondAdmin);
        return payout.Facts.LoanKey;
    }

    public async Task<Caller> OperatorAsync() => lender.Operator with
    {
        User = (await lender.Gate.Get<Operators>().GuestAsync("Kofi", Contact.Email("kofi@node.example")!)).Id,
    };

    public async Task<Caller> JoinAsync(UserType type, Caller? by = null)
    {
        var email = $"person{++_people}@ahero.example";
        var person = new NewMember { Type = type, Name = "Kofi", Email = email };
        var invited = await lender.DoAsync(new AddMember(
            type == UserType.OriginatorAdmin ? person with { OrganizationId = lender.Tenant } : person), by);
        await lender.DoAsync(new RegisterInvited(email, invited.Otp!, ApiClient.Password), Caller.Public);
        return new(UserLifecycle.RoleOf(type), invited.User.Id, invited.User.Tenant, "test");
    }
}
